# Three replacements are caught between two steps. The first is announced, cannot be written down, and is called off: the healer says that it has
# ended. The second has its machine, and is not written down, when the fuse blows: it goes on. The third is paused when the old machine is gone
# already: its Node is deleted all the same.
#
# yaml-language-server: $schema=../schema.json
name: replacements-caught-halfway
behaviours: [N1, N2, O6]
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
  - at: "1x node_monitor_grace_period"   # the healer rests so long when it starts
    kind: machines_locked
    target: worker_0
    duration: "1x node_monitor_grace_period"
  - after: "100ms"
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: failing
    calls: "update configmaps"
    skip: 1   # the decision
    duration: "1x node_monitor_grace_period"
  - after: "100ms"
    kind: mark_node
    target: worker_0
    mark: replace
    duration: "0.5x node_monitor_grace_period"
  - when: recovered
    at: "2x node_monitor_grace_period"
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: failing
    calls: "update configmaps"
    skip: 1
    duration: "3x node_monitor_grace_period"
  - after: "100ms"
    kind: destroy_machine
    target: worker_1
  - when: node_healer:machine_created
    kind: power_off
    target: worker_2
    duration: "0.9x healer_unhealthy_after"
  - when: recovered
    at: "2x node_monitor_grace_period"
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: failing
    calls: "delete nodes"
    duration: "2x node_monitor_grace_period"
  - after: "100ms"
    kind: destroy_machine
    target: worker_0
  - when: node_healer:machine_created
    kind: mark_node
    target: worker_0
    mark: pause

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  nodes_replaced: 2
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "20x node_monitor_grace_period + 2x healer_unhealthy_after + 2m"
