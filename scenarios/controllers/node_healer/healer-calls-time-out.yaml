# A worker is replaced on request while each different call of the healer to the API times out once, without effect. The healer takes none of
# these steps for done: the worker is drained, its Node deleted, and its replacement gets its labels.
#
# yaml-language-server: $schema=../schema.json
name: healer-calls-time-out
behaviours: [N8, N12]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 6
      available_min: 5
      service: web

steady_state:
  hold: "3x healer_poll_interval + 5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all

faults:
  - kind: disturb_calls
    target: control_plane_0
    process: node_healer
    how: timed_out
    each_once: true
    spare_leases: true
    duration: "200x healer_poll_interval"
    until_recovered: true
  - at: "1x node_monitor_grace_period"
    kind: mark_node
    target: worker_with_workload
    mark: replace

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  nodes_replaced: 1
  guarantees: [disruption_budget_kept, nothing_left_behind]

deadline: "2h"
