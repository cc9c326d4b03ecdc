# An etcd cluster of three loses a member for a long time, and there is no other worker for a new one. Its owner asks for the next release
# meanwhile. Neither of the two that are left is stopped for that: the upgrade waits for the third.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-upgrade-without-margin
behaviours: [E9, U15]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 4
      every: "1s"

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
  nodes: 3
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, upgrade_in_order, nothing_left_behind]

deadline: "15m"
