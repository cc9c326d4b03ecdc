# Pods of the workload have ended in phase Failed and stay in the API. A worker that comes back gets its share all the same.
#
# yaml-language-server: $schema=../schema.json
name: returned-worker-beside-failed-pods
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
    kind: fail_pods
    target: worker_with_workload
    process: workload
  - when: recovered
    kind: power_off
    target: worker_with_workload
    duration: "2x node_monitor_grace_period + 1x toleration"

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Pod]

expect:
  guarantees: [workload_spread, nothing_left_behind]

deadline: "4x node_monitor_grace_period + 1x toleration + 10x healer_poll_interval + 4m"
