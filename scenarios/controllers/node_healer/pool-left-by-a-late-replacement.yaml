# A replacement joins when it has been given up, and gets the labels of the lost worker. Then its owner takes one of them off, and the healer does not
# put it back.
#
# yaml-language-server: $schema=../schema.json
name: pool-left-by-a-late-replacement
behaviours: [N1, N7]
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
    kind: machines_late
    target: worker_0
    duration: "1x node_monitor_grace_period + 1x healer_never_joined_after + 8s"
  - after: "1s"
    kind: destroy_machine
    target: worker_0
  - when: recovered
    at: "2x healer_poll_interval"
    kind: change_pool
    target: worker_0
    pool: none

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Node]

expect:
  guarantees: [nothing_left_behind]

deadline: "4x machine_provision_delay + 3x healer_never_joined_after + 2m"
