# The owner of a worker wants it left alone, deletes its Node, and then lets it join again; later he deletes the Node once more. When its machine is
# lost after that, it is replaced like any other, and the new Node gets the labels that the first one had.
#
# yaml-language-server: $schema=../schema.json
name: returned-worker-lost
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
  within: "2m"
  nodes_ready: all
  etcd_healthy: all

faults:
  - kind: mark_node
    target: worker_0
    mark: leave_alone
  - at: "2s"
    kind: delete_node
    target: worker_0
  - at: "1x node_monitor_grace_period"
    kind: kill_process   # a kubelet that starts creates its Node again
    process: kubelet
    target: worker_0
  - when: recovered
    kind: mark_node
    target: worker_0
    mark: leave_alone
  - after: "2s"
    kind: delete_node
    target: worker_0
  - after: "1s"
    kind: kill_process
    process: kubelet
    target: worker_0
  - when: recovered
    at: "1x node_monitor_grace_period"
    kind: destroy_machine
    target: worker_0

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Node]

expect:
  nodes_replaced: 1
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "2x floor + 10m"
