# Two workers are lost that the owner has told the node healer to leave alone, one for good and one for now, and the owner deletes the Node
# of a third such worker. None of them is replaced, however long they are away, and none keeps the healer from replacing a fourth.
#
# yaml-language-server: $schema=../schema.json
name: workers-left-alone
behaviours: [N11]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  node_healer:
    max_unhealthy: "80%"

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all

faults:
  - kind: mark_node
    target: worker_0
    mark: leave_alone
  - kind: mark_node
    target: worker_1
    mark: pause
  - kind: mark_node
    target: worker_3
    mark: leave_alone
  - at: "2s"
    kind: power_off
    target: worker_0
    duration: "1.5x node_monitor_grace_period + 1.5x healer_unhealthy_after"
  - kind: power_off
    target: worker_1
    duration: "1.5x node_monitor_grace_period + 1.5x healer_unhealthy_after"
  - kind: delete_node
    target: worker_3
  - at: "1.5x node_monitor_grace_period + 1.1x healer_unhealthy_after"
    kind: destroy_machine
    target: worker_2
  - at: "1.1x healer_never_joined_after"
    kind: kill_process   # a kubelet that starts creates its Node again
    process: kubelet
    target: worker_3

blast_radius:
  nodes: 4
  roles: [worker]
  objects: [Node]

expect:
  recovered_within: "2x node_monitor_grace_period + 1.1x healer_never_joined_after + 30s"
  nodes_replaced: 1
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "6x node_monitor_grace_period + 1.2x healer_never_joined_after + 1m"
