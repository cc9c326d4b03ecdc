# An etcd cluster of five loses a member for a long time, and there is no other worker for a new one. Its owner asks for the next release meanwhile,
# perhaps because of a fault in the old one: the four members that are well get it, and do not wait for the fifth.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-upgrade-without-spare
behaviours: [E9, U15]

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
    target: managed_etcd_follower
    duration: "20x healer_poll_interval + 1m"
  - after: "6x healer_poll_interval + 10s"
    kind: change_etcd
    target: managed_etcd_all
    version: next

blast_radius:
  nodes: 5
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, upgrade_in_order, nothing_left_behind]

deadline: "15m"
