# The host of one etcd member is off for longer than a silent member is tolerated, and returns with the disk of a member that has been
# replaced: the old member does not rejoin, and its disk is left alone.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-stale-disk
behaviours: [E6, E17]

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
    kind: power_off
    target: managed_etcd_follower
    duration: "14x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
