# The scheduler puts back the pods that the spreader moves of two Deployments, while a third is even. The spreader remembers both moves and
# leaves both alone for a while; then each gets its turn.
#
# yaml-language-server: $schema=../schema.json
name: pods-of-two-owners-put-back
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
    - name: admin
      image: echo
      replicas: 1
    - name: shop
      image: echo
      replicas: 3
    - name: web
      image: echo
      replicas: 3

steady_state:
  hold: "4x healer_poll_interval + 5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "2s"
    kind: avoid_node
    target: worker_0
    duration: "20x healer_poll_interval"
  - after: "100ms"
    kind: drain_node
    target: worker_0
    duration: "1x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Node, Pod]

expect:
  guarantees: [workload_spread, nothing_left_behind]

deadline: "150x healer_poll_interval + 3m"
