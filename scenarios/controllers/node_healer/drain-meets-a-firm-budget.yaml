# The owner wants a worker replaced, and the workload's disruption budget can spare no pod. The healer asks for as long as was agreed, and then
# replaces the worker all the same, so that the next one need not wait for ever.
#
# yaml-language-server: $schema=../schema.json
name: drain-meets-a-firm-budget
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
      replicas: 3
      available_min: 3

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "1x node_monitor_grace_period"   # the healer rests so long when it starts
    kind: mark_node
    target: worker_0
    mark: replace
  - after: "1x healer_unhealthy_after + 1x node_monitor_grace_period"
    kind: destroy_machine
    target: worker_1

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Node]

expect:
  nodes_replaced: 2
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "2x healer_unhealthy_after + 4x node_monitor_grace_period + 2x machine_provision_delay + 1m"
