# The disk of one etcd member stays full for longer than a silent member is tolerated: the member is replaced on another host, and its old
# data does not rejoin when there is room again.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-full-disk-replaced
behaviours: [E6, E8, E17]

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
    target: managed_etcd_follower
    duration: "14x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
