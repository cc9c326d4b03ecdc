# The machines of three of five workers are destroyed within seconds. Their Nodes turn NotReady one by one, and the healer does not even replace
# the first.
#
# yaml-language-server: $schema=../schema.json
name: most-workers-destroyed
behaviours: [N2]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: 3

faults:
  - at: "2s"
    kind: destroy_machine
    target: worker_0
  - after: "0.2x node_monitor_grace_period"
    kind: destroy_machine
    target: worker_1
  - kind: destroy_machine
    target: worker_2

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "6x node_monitor_grace_period + 1m"
