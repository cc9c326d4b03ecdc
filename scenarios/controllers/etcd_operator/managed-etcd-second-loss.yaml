# While a member of a five-member etcd cluster is being replaced, the leader loses its disk too: one is replaced after the other, and there
# is a quorum of healthy voters at every step.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-second-loss
behaviours: [E8, H10]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 7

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
    kind: reinstall_machine
    target: managed_etcd_follower
  - after: "1x healer_poll_interval"
    kind: reinstall_machine
    target: managed_etcd_leader

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
