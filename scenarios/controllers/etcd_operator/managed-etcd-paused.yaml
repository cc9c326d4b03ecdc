# The owner pauses an etcd cluster, and a member loses its disk: the operator changes nothing, however long the pause lasts, and repairs the
# cluster afterwards.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-paused
behaviours: [E20, E23]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 8
      every: "250ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: change_etcd
    target: managed_etcd_all
    paused: true
  - after: "2x healer_poll_interval"
    kind: reinstall_machine
    target: managed_etcd_follower
  - after: "14x healer_poll_interval"
    kind: change_etcd
    target: managed_etcd_all
    paused: false

blast_radius:
  nodes: 5
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
