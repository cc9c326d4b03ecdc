# A worker's Node is deleted and registers again, and its owner puts it into another pool. When its machine is lost later, the replacement is in that
# pool, not in the one that the healer remembers.
#
# yaml-language-server: $schema=../schema.json
name: pool-changed-after-a-deletion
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
  etcd_healthy: all

faults:
  - kind: mark_node
    target: worker_0
    mark: leave_alone
  - at: "2s"
    kind: delete_node
    target: worker_0
  - after: "1s"
    kind: kill_process   # a kubelet that starts creates its Node again
    process: kubelet
    target: worker_0
  - when: recovered
    kind: change_pool
    target: worker_0
    pool: second
  - after: "1x node_monitor_grace_period"
    kind: destroy_machine
    target: worker_0

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Node]

expect:
  nodes_replaced: 1
  guarantees: [nothing_left_behind]

deadline: "2x floor + 10m"
