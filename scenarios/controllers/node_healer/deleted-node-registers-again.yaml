# The Node of a worker is deleted. While the healer cannot delete its machine, the kubelet starts again and registers. That Node goes with the machine.
#
# yaml-language-server: $schema=../schema.json
name: deleted-node-registers-again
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
  - at: "1x node_monitor_grace_period"
    kind: delete_node
    target: worker_0
  - when: node_healer:machine_created
    at: "1s"
    kind: kill_process
    process: kubelet
    target: worker_0

mishaps:
  - process: node_healer
    call: "DELETE /v1/machines/*"
    how: failing
    duration: "6x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  nodes_replaced: 1
  guarantees: [nothing_left_behind]

deadline: "8x node_monitor_grace_period + 2x healer_unhealthy_after + 10m"
