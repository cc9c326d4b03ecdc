# Two of three members of an etcd cluster are away for longer than a silent member is normally tolerated. While there is no healthy quorum,
# none is replaced. When one comes back, the other is replaced, and only that one.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-waits-for-quorum
behaviours: [H8, E12]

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
    target: worker_0
    duration: "30x healer_poll_interval"
  - after: "100ms"
    kind: power_off
    target: worker_1
    duration: "10x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
