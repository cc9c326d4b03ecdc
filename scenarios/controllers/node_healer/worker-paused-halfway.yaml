# The owner of a lost worker pauses its replacement when that has begun, but nothing could be done yet. The healer heeds the pause when the
# provider works again: the worker keeps its machine, and is back later.
#
# yaml-language-server: $schema=../schema.json
name: worker-paused-halfway
behaviours: [N11]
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
  - at: "2s"
    kind: power_off
    target: worker_0
    duration: "5x node_monitor_grace_period + 1x healer_unhealthy_after + 5s"
  - at: "1x healer_unhealthy_after"
    kind: machines_locked
    target: worker_0
    duration: "2x node_monitor_grace_period + 2s"
  - when: node_healer:remediation_started
    kind: mark_node
    target: worker_0
    mark: pause
    duration: "6x node_monitor_grace_period + 5s"

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Node]

expect:
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "12x node_monitor_grace_period + 2x healer_unhealthy_after + 2m"
