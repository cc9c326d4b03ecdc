# Under traffic, an etcd cluster grows from one member to three and five, and shrinks to three again: members join one at a time as learners
# and leave one at a time, and no acknowledged write is lost.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-scale
behaviours: [E4, E5, E8]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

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
    size: 3
  - after: "5x healer_poll_interval + 20s"
    kind: change_etcd
    target: managed_etcd_all
    size: 5
  - after: "8x healer_poll_interval + 30s"
    kind: change_etcd
    target: managed_etcd_all
    size: 3

blast_radius:
  nodes: 5
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
