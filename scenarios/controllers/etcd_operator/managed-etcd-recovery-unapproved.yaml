# Two of three members of an etcd cluster lose their disks, and its owner wants to be asked first: the operator says so, and does not
# recover the cluster by itself.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-recovery-unapproved
behaviours: [E13]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    grace: "2x healer_poll_interval"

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
    target: managed_etcd_majority

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
