# An etcd cluster grows from one member to seven under traffic. Each member joins as soon as the one before it votes, so that all are there within
# a minute, and not one step at each regular look.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-grow-to-seven
behaviours: [E4]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 7

controllers:
  etcd_operator:
    size: 1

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
    size: 7

blast_radius:
  nodes: 7
  roles: [worker]

expect:
  recovered_within: "1x healer_poll_interval + 60s"   # etcd takes no further member before all have been connected for five seconds
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
