# An etcd cluster of five is to shrink to three while two of its members are down: the dead members are removed, the healthy ones stay, and
# there is a quorum at every step.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-shrink-wounded
behaviours: [E5, E8]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 5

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
    kind: power_off
    target: managed_etcd_minority
    duration: "30x healer_poll_interval"
  - after: "1s"
    kind: change_etcd
    target: managed_etcd_all
    size: 3

blast_radius:
  nodes: 5
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
