# Two workers are lost one after the other, while most of the healer's Events cannot be written at the first try. It reports every step all
# the same, and counts each once.
#
# yaml-language-server: $schema=../schema.json
name: healer-events-fail
behaviours: [N1]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all

faults:
  - at: "2s"
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: failing
    calls: "create events"
    chance: "60%"
    duration: "4x machine_provision_delay + 6x node_monitor_grace_period"
  - after: "1x node_monitor_grace_period"
    kind: delete_node
    target: worker_0
  - when: node_healer:machine_created
    kind: delete_node
    target: worker_1

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  nodes_replaced: 2
  guarantees: [one_remediation_at_a_time, nothing_left_behind]

deadline: "6x machine_provision_delay + 12x node_monitor_grace_period + 2m"
