# A worker returns empty while another is silent. The pods there still count as running, and serve nobody: the spreader takes no further pod
# away until all are Ready again.
#
# yaml-language-server: $schema=../schema.json
name: no-move-beside-silent-pods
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
      replicas: 9
      service: web

steady_state:
  hold: "4x healer_poll_interval + 5s"   # time for the spreader to move pods
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all

faults:
  - at: "2s"
    kind: drain_node
    target: worker_0
    duration: "8x healer_poll_interval + 1x node_monitor_grace_period + 5s"
  - after: "4x healer_poll_interval"
    kind: power_off
    target: worker_1
    duration: "10x healer_poll_interval + 1x node_monitor_grace_period + 5s"

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Pod]

expect:
  guarantees: [workload_spread, nothing_left_behind]

deadline: "4x node_monitor_grace_period + 1x toleration + 20x healer_poll_interval + 3m"
