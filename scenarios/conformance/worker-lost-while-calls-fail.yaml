# Half of the healer's calls to the API fail while a worker is lost. That is no outage of the API: the worker is replaced while it lasts.
#
# yaml-language-server: $schema=../schema.json
name: worker-lost-while-calls-fail
behaviours: [N1]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all

faults:
  - at: "1x node_monitor_grace_period"
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: failing
    chance: "50%"
    spare_leases: true
    duration: "4x healer_unhealthy_after"
    until_recovered: true
  - after: "1s"
    kind: power_off
    target: worker_0

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  nodes_replaced: 1
  recovered_within: "3x healer_unhealthy_after"
  guarantees: [nothing_left_behind]

deadline: "4x node_monitor_grace_period + 4x healer_unhealthy_after + 2m"
