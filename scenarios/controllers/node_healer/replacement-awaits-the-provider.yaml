# The owner of a cluster asks for a healthy worker to be replaced while the provider creates no machines, for longer than the healer waits for
# a disruption budget. When it works again, the pods are still evicted as their budget allows.
#
# yaml-language-server: $schema=../schema.json
name: replacement-awaits-the-provider
behaviours: [N1, N8]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer:
    max_unhealthy: "30%"   # none of three, rounded down; but one may always be replaced

workload:
  deployments:
    - name: web
      image: echo
      replicas: 8
      available_min: 7   # the worker runs two of them
      service: web

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all

faults:
  - at: "1x node_monitor_grace_period"   # the healer waits this long after it starts
    kind: machines_locked
    target: worker_0
    duration: "2x healer_unhealthy_after"
  - kind: mark_node
    target: worker_with_workload
    mark: replace

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Node]

expect:
  nodes_replaced: 1
  guarantees: [disruption_budget_kept, nothing_left_behind]

deadline: "5x healer_unhealthy_after + 2x machine_provision_delay + 2m"
