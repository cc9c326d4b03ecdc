# A worker is replaced. Later somebody deletes the Node of its replacement: the next one still gets the labels that the owner had given to the first.
#
# yaml-language-server: $schema=../schema.json
name: replacement-deleted-later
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
  - at: "2s"
    kind: destroy_machine
    target: worker_0
  - when: recovered
    at: "1x node_monitor_grace_period"
    kind: delete_node
    target: worker_0

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Node]

expect:
  nodes_replaced: 2
  guarantees: [nothing_left_behind]

deadline: "2x machine_provision_delay + 6x node_monitor_grace_period + 2m"
