# A worker is marked to be left alone. Its owner deletes its Node later, when no healer runs. The next healer knows of the mark, and does not
# replace the worker.
#
# yaml-language-server: $schema=../schema.json
name: worker-retired-unwatched
behaviours: [N7, N8]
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
  nodes_ready: 3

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

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  nodes_replaced: 0
  guarantees: [nothing_left_behind]

deadline: "40m"
