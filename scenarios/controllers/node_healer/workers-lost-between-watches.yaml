# Twice the API server starts again while the healer is frozen, so that it cannot resume its watch. Only a new list tells it that a worker has
# fallen silent, and the second time that a Node was deleted. It replaces both.
#
# yaml-language-server: $schema=../schema.json
name: workers-lost-between-watches
behaviours: [N1, O3]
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
    kind: stop_process
    target: all_control_planes
    process: node_healer
    duration: "4x node_monitor_grace_period + 5s"
  - after: "1x healer_poll_interval"
    kind: kill_process
    target: all_control_planes
    process: kube_apiserver
  - after: "1x node_monitor_grace_period + 2s"
    kind: destroy_machine
    target: worker_0
  - when: recovered
    at: "1x node_monitor_grace_period"
    kind: stop_process
    target: all_control_planes
    process: node_healer
    duration: "4x node_monitor_grace_period + 5s"
  - after: "1x healer_poll_interval"
    kind: kill_process
    target: all_control_planes
    process: kube_apiserver
  - after: "1x node_monitor_grace_period + 2s"
    kind: delete_node
    target: worker_1

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  nodes_replaced: 2
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "20x node_monitor_grace_period + 4x machine_provision_delay + 3m"
