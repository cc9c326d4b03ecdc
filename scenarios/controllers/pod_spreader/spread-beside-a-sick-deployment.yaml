# One Deployment has a pod on a silent worker, so none of its pods may be moved. Another one, whose pods are all Ready, is spread all the same.
#
# yaml-language-server: $schema=../schema.json
name: spread-beside-a-sick-deployment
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
      replicas: 3
    - name: web
      image: echo
      replicas: 2

steady_state:
  hold: "4x healer_poll_interval + 5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "2s"
    kind: drain_node
    target: worker_0
    duration: "2x healer_poll_interval"
  - after: "8x healer_poll_interval + 10s"
    kind: power_off
    target: worker_0
    duration: "1x node_monitor_grace_period + 24x healer_poll_interval + 1m"
  - after: "1x node_monitor_grace_period + 15s"
    kind: drain_node
    target: worker_1
    duration: "2x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Node, Pod]

expect:
  guarantees: [workload_spread, nothing_left_behind]

deadline: "15m"
