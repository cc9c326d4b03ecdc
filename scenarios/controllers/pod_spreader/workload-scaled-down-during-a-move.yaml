# A Deployment is scaled down while its pods are being moved, so that the last one evicted never gets a successor. Later its pods are spread all the
# same.
#
# yaml-language-server: $schema=../schema.json
name: workload-scaled-down-during-a-move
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
      service: web

steady_state:
  hold: "4x healer_poll_interval + 5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "2s"
    kind: scale_up
    target: worker_0
    pods: 12
    duration: "8x healer_poll_interval"
  - after: "1x healer_poll_interval"
    kind: drain_node
    target: worker_0
    duration: "4x healer_poll_interval"
  - after: "11m"
    kind: drain_node
    target: worker_1
    duration: "4x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Pod]

expect:
  guarantees: [workload_spread, nothing_left_behind]

deadline: "20m"
