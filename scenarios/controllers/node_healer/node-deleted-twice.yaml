# A worker's Node is deleted while the machine provider is away. Its kubelet restarts and registers again, without the labels that its owner had set, and
# that Node is deleted too. The replacement still gets the labels of the first.
#
# yaml-language-server: $schema=../schema.json
name: node-deleted-twice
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
  within: "2m"
  nodes_ready: all

faults:
  - at: "2s"
    kind: machines_unlisted
    target: any_node
    duration: "2x node_monitor_grace_period"
  - after: "1x healer_poll_interval"
    kind: delete_node
    target: worker_0
  - kind: kill_process
    process: kubelet
    target: worker_0
  - after: "1x node_monitor_grace_period"
    kind: delete_node
    target: worker_0

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  nodes_replaced: 1
  guarantees: [nothing_left_behind]

deadline: "2x machine_provision_delay + 6x node_monitor_grace_period + 2m"
