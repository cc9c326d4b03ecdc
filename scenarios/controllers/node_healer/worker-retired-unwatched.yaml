# A worker is marked to be left alone. Its owner deletes its Node later, when no healer runs. The next healer knows of the mark, and does not
# replace the worker. Another worker, whose mark was taken off before its Node went, is replaced.
#
# yaml-language-server: $schema=../schema.json
name: worker-retired-unwatched
behaviours: [N7, N8]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: 4

faults:
  - at: "2s"
    kind: mark_node
    target: worker_0
    mark: leave_alone
  - after: "2x healer_poll_interval"
    kind: kill_process
    target: all_control_planes
    process: node_healer
    duration: "2x healer_poll_interval"
  - after: "100ms"
    kind: delete_node
    target: worker_0
  - after: "4x node_monitor_grace_period + 2x healer_unhealthy_after"
    kind: destroy_machine
    target: worker_0
  - after: "1s"
    kind: mark_node
    target: worker_1
    mark: leave_alone
    duration: "2x healer_poll_interval"
  - after: "4x healer_poll_interval"
    kind: delete_node
    target: worker_1

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  nodes_replaced: 1
  guarantees: [nothing_left_behind]

deadline: "40m"
