# The disk of an etcd leader is full for a moment: the leader exits, another one takes over, and once there is room again it returns as the
# same member with its data.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-full-disk
behaviours: [E7]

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
    kind: disk_full
    target: managed_etcd_leader
    duration: "0.5x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
