# A worker is replaced, its owner puts the replacement into another pool, and that is lost, too. The next one is in the new pool.
#
# yaml-language-server: $schema=../schema.json
name: pool-changed-between-two-losses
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
  - at: "1s"
    kind: destroy_machine
    target: worker_0
  - when: recovered
    at: "2x healer_poll_interval"
    kind: change_pool
    target: worker_0
    pool: second
  - after: "1x healer_poll_interval"
    kind: destroy_machine
    target: worker_0

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Node]

expect:
  nodes_replaced: 2
  guarantees: [nothing_left_behind]

deadline: "3x floor + 10m"
