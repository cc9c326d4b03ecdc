# Pods are slow to end. The scheduler puts back those that the spreader moves, and the answers to its evictions are lost: it leaves them alone for a
# while. Later a worker is drained and opened again between two of the spreader's watches, and gets its whole share.
#
# yaml-language-server: $schema=../schema.json
name: slow-pods-spread
behaviours: [N8, O3]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  pod_spreader: {}

workload:
  deployments:
    - name: small
      image: echo
      replicas: 2
      slow_to_end: true
    - name: web
      image: echo
      replicas: 4
      slow_to_end: true

steady_state:
  hold: "12x healer_poll_interval"
  within: "4m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "2s"
    kind: disturb_calls
    target: all_control_planes
    process: pod_spreader
    how: answer_lost
    calls: "create pods/eviction"
    duration: "60x healer_poll_interval"
  - kind: avoid_node
    target: worker_0
    duration: "60x healer_poll_interval"
  - after: "100ms"
    kind: drain_node
    target: worker_0
    duration: "1x healer_poll_interval"
  - when: recovered
    at: "12x healer_poll_interval"
    kind: stop_process
    target: all_control_planes
    process: pod_spreader
    duration: "2x node_monitor_grace_period"
  - after: "1s"
    kind: kill_process
    target: all_control_planes
    process: kube_apiserver
  - after: "1x node_monitor_grace_period"
    kind: drain_node
    target: worker_1
    duration: "1x healer_poll_interval"

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]
  objects: [Node, Pod]

expect:
  guarantees: [workload_spread, nothing_left_behind]

deadline: "120x healer_poll_interval + 3m"
