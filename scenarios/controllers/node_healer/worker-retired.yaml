# A worker is retired: its owner marks it to be left alone, deletes its Node and, after a restart of the healer, its machine. It is not
# replaced, and does not count as unhealthy when another worker is lost.
#
# yaml-language-server: $schema=../schema.json
name: worker-retired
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
    kind: delete_node
    target: worker_0
  - after: "4x healer_poll_interval"
    kind: kill_process
    target: all_control_planes
    process: node_healer
  - after: "2x node_monitor_grace_period + 2x healer_unhealthy_after"
    kind: destroy_machine
    target: worker_0
  - after: "4x healer_poll_interval"
    kind: destroy_machine
    target: worker_1

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "40m"
