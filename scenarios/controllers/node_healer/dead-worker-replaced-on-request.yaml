# A worker loses power, and its owner asks for a new one without waiting for the healer. Pods on a silent worker cannot end in good order,
# so the healer does not wait for them.
#
# yaml-language-server: $schema=../schema.json
name: dead-worker-replaced-on-request
behaviours: [N1, N2, N8, N12]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer:
    max_unhealthy: "30%"   # none of three, rounded down; but one may always be replaced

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
  - at: "1x node_monitor_grace_period"
    kind: power_off
    target: worker_0
  - when: node_not_ready
    kind: mark_node
    target: worker_0
    mark: replace

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Node]

expect:
  recovered_within: "1x node_monitor_grace_period + 1x machine_provision_delay + 1x healer_poll_interval + 40s"
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "2x machine_provision_delay + 2x healer_unhealthy_after + 2m"
