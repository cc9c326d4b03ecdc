# The operator cannot reach two of three members of an etcd cluster that serves its clients throughout. As far as it can see, any removal
# would cost the quorum, so it removes none.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-operator-half-blind
behaviours: [E8, E14]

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
    target: managed_etcd_majority
    from: all_control_planes
    duration: "10x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
