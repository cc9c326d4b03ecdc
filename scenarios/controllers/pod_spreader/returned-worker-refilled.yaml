# A worker is without power until its pods have started elsewhere. When it is back, it gets its share of the workload again.
#
# yaml-language-server: $schema=../schema.json
name: returned-worker-refilled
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
  hold: "4x healer_poll_interval + 5s"   # time for the spreader to move pods
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all

faults:
  - at: "2s"
    kind: power_off
    target: worker_with_workload
    duration: "2x node_monitor_grace_period + 1x toleration"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [workload_spread, nothing_left_behind]

deadline: "4x node_monitor_grace_period + 1x toleration + 6x healer_poll_interval + 3m"
