# The owner of a cluster would rather have no pods on a worker for a while. The pod spreader moves one there, the scheduler puts it back, and the spreader
# leaves the workload alone for some time. Then it tries again, and the worker carries its share.
#
# yaml-language-server: $schema=../schema.json
name: pods-put-back
behaviours: [N8]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  pod_spreader: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 6
      available_min: 5
      service: web

steady_state:
  hold: "4x healer_poll_interval + 5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all

faults:
  - name: avoided
    at: "2s"
    kind: avoid_node
    target: worker_with_workload
    duration: "120x healer_poll_interval"
  - after: "100ms"
    kind: drain_node
    target: same_as_avoided
    duration: "1x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Node, Pod]

expect:
  guarantees: [disruption_budget_kept, workload_spread, nothing_left_behind]

deadline: "150x healer_poll_interval + 3m"
