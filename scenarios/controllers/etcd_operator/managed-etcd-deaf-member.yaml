# One etcd member hears none of the others, but still answers anyone who asks for its status. That does not make it healthy: the operator
# says so, and replaces it like a silent one.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-deaf-member
behaviours: [E21, E23]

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
    kind: partition
    target: managed_etcd_follower
    from: all_workers
    duration: "12x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
