# The scheduler puts each pod back that the spreader moves, and the answer to its first eviction is lost. It waits as long after each later one.
#
# yaml-language-server: $schema=../schema.json
name: pods-put-back-once-unanswered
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
      available_min: 5
      service: web

steady_state:
  hold: "4x healer_poll_interval + 5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all

faults:
  - kind: disturb_calls
    target: pod_spreader_leader
    process: pod_spreader
    how: answer_lost
    calls: "create pods/eviction"
    times: 1
    duration: "100x healer_poll_interval"
  - name: avoided
    at: "2s"
    kind: avoid_node
    target: worker_with_workload
    duration: "160x healer_poll_interval"
  - after: "100ms"
    kind: drain_node
    target: same_as_avoided
    duration: "1x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]
  objects: [Node, Pod]

expect:
  guarantees: [disruption_budget_kept, workload_spread, nothing_left_behind]

deadline: "240x healer_poll_interval + 3m"
