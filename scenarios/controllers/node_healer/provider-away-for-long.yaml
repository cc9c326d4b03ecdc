# A worker is lost, and the provider refuses to replace it for half an hour. However long the healer has failed, it tries again within minutes.
#
# yaml-language-server: $schema=../schema.json
name: provider-away-for-long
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
  - at: "2s"
    kind: machines_locked
    target: worker_0
    duration: "200x healer_poll_interval"
  - kind: power_off
    target: worker_0

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Node]

expect:
  nodes_replaced: 1
  recovered_within: "260x healer_poll_interval"
  guarantees: [nothing_left_behind]

deadline: "350x healer_poll_interval + 10m"
