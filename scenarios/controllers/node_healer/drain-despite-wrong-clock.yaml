# The healer's clock jumps ahead while it drains a worker. That does not use up the time for the drain: the machine stays until its pods are gone.
#
# yaml-language-server: $schema=../schema.json
name: drain-despite-wrong-clock
behaviours: [N8]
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
      replicas: 9
      available_min: 8
      slow_to_end: true

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "1.1x healer_unhealthy_after"   # the healer has led for longer than a drain may take
    kind: mark_node
    target: worker_with_workload
    mark: replace
  - when: node_healer:machine_created
    kind: process_clock_jump
    target: all_control_planes
    process: node_healer
    offset: "1.1x healer_unhealthy_after"
    duration: "1x node_monitor_grace_period"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]
  objects: [Node, Pod]

expect:
  nodes_replaced: 1
  guarantees: [disruption_budget_kept, nothing_left_behind]

deadline: "3x healer_unhealthy_after + 3m"
