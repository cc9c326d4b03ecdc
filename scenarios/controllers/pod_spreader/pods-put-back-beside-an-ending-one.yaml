# The scheduler puts a moved pod back where it was, while the old one is slow to end. The pod spreader remembers that the move was in vain.
#
# yaml-language-server: $schema=../schema.json
name: pods-put-back-beside-an-ending-one
behaviours: [N8]
drivers: [sim]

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
      slow_to_end: true
      service: web

steady_state:
  hold: "4x healer_poll_interval + 5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all

faults:
  - name: avoided
    at: "2s"
    kind: avoid_node
    target: worker_with_workload
    duration: "20x healer_poll_interval"
  - after: "100ms"
    kind: drain_node
    target: same_as_avoided
    duration: "3x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Node, Pod]

expect:
  guarantees: [workload_spread, nothing_left_behind]

deadline: "150x healer_poll_interval + 3m"
