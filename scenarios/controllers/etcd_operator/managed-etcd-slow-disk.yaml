# The disk of one member of an etcd cluster is slow to sync, later that of its leader: writes are slow but none is lost, and the operator
# replaces no member that still answers.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-slow-disk
behaviours: [E21, E22]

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
    kind: slow_disk
    target: managed_etcd_follower
    delay: "2x etcd_heartbeat_interval"
    duration: "6x healer_poll_interval"
  - after: "8x healer_poll_interval"
    kind: slow_disk
    target: managed_etcd_leader
    delay: "2x etcd_heartbeat_interval"
    duration: "6x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
