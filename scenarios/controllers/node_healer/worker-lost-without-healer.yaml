# While no healer runs, a worker's machine is destroyed and its Node deleted. Only the healer's own records still tell of it, and it is
# replaced.
#
# yaml-language-server: $schema=../schema.json
name: worker-lost-without-healer
behaviours: [N1]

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
    kind: kill_process
    target: all_control_planes
    process: node_healer
    duration: "1x node_monitor_grace_period"
  - after: "100ms"
    kind: destroy_machine
    target: worker_0
  - after: "100ms"
    kind: delete_node
    target: worker_0

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "20x node_monitor_grace_period + 2m"
