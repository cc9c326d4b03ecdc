# A worker returns empty just when the controller-manager is frozen. The spreader moves one pod, which gets no successor, and therefore no second one.
#
# yaml-language-server: $schema=../schema.json
name: moved-pod-awaits-successor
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
    duration: "4x healer_poll_interval"
  - after: "4x healer_poll_interval + 200ms"   # the worker has just been opened
    kind: stop_process
    target: all_control_planes
    process: kube_controller_manager
    duration: "8x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]
  objects: [Pod]

expect:
  guarantees: [workload_spread, nothing_left_behind]

deadline: "4x node_monitor_grace_period + 1x toleration + 6x healer_poll_interval + 3m"
