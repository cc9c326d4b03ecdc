# A bit flips in the log of one etcd member: it does not start with the damaged log, is removed, and a new member joins.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-corrupt-member
behaviours: [E19]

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
  - at: "5s"
    kind: corrupt_data
    target: managed_etcd_follower

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
