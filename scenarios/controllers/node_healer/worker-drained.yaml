# An administrator drains a worker for maintenance. Its pods move to the others within their disruption budget, users notice
# at most a short gap, and no machine is replaced.
#
# yaml-language-server: $schema=../schema.json
name: worker-drained
behaviours: [N8]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  node_healer: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 4
      available_min: 3
      service: web

steady_state:
  hold: "2s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  probe_success: "100%"

faults:
  - at: "1s"
    kind: drain_node
    target: worker_with_workload
    duration: "1x probe_period"

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Pod]

probes:
  - name: web
    kind: http
    service: web
    interval: "250ms"
    timeout: "1s"

expect:
  downtime_max:
    web: "5s"
  nodes_replaced: 0
  guarantees: [disruption_budget_kept, nothing_left_behind]

deadline: "1x probe_period + 10m"
