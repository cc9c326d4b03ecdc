# Two of five workers are lost at once, which the fuse still allows: both are replaced, one after the other.
#
# yaml-language-server: $schema=../schema.json
name: two-nodes-lost
behaviours: [N1, N2, N3]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 5
  zones: 5   # a zone with a single node counts as a node, not as a zone

controllers:
  node_healer:
    max_unhealthy: "40%"

workload:
  deployments:
    - name: web
      image: echo
      replicas: 8
      service: web

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all

faults:
  - at: "2s"
    kind: destroy_machine
    target: 2_workers

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  detected_within: "1x node_monitor_grace_period + 2x node_monitor_period + 2s"
  recovered_within: "2x floor + 30s"
  nodes_replaced: 2
  guarantees: [never_below_quorum, controllers_settle, one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "3x floor + 2m"
