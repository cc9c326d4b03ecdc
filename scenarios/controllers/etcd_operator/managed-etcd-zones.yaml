# An etcd cluster is created on workers in three zones, grows, and loses a member's disk: each time it is whole within a minute, and no zone
# has two members more than another.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-zones
behaviours: [E1, E3, E4]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 9
  zones: 3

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
    size: 5
  - after: "8x healer_poll_interval + 15s"
    kind: reinstall_machine
    target: managed_etcd_follower

blast_radius:
  nodes: 4
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
