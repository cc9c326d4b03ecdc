# The operator and the API are cut off from every member of an etcd cluster that serves its clients throughout. Silence does not mean that
# members are dead: none is removed, and nothing is restarted.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-operator-cut-off
behaviours: [E14, E22]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "2x healer_poll_interval"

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
    target: managed_etcd_all
    from: all_control_planes
    duration: "10x healer_poll_interval"

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
