# All members of an etcd cluster lose their disks, and there is no backup: the operator says so and does not start an empty cluster instead,
# although it may recover without asking.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-nothing-left
behaviours: [E16]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "3x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 8
      every: "250ms"

steady_state:
  hold: "12x healer_poll_interval"   # the grace period, and enough time for a mistake to show
  within: "4m"
  nodes_ready: all

faults:
  - at: "2s"
    kind: reinstall_machine
    target: managed_etcd_all

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
