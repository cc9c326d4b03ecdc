# One of five workers is off when the machines of two more are destroyed. Their Nodes turn NotReady one after the other, and the healer
# replaces neither until the first worker is back.
#
# yaml-language-server: $schema=../schema.json
name: fuse-counts-lost-machines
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
  nodes_ready: all

faults:
  - kind: power_off
    target: worker_2
    duration: "4x node_monitor_grace_period"
  - after: "1.5x node_monitor_grace_period"
    kind: destroy_machine
    target: worker_0
  - after: "0.2x node_monitor_grace_period"
    kind: destroy_machine
    target: worker_1

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  nodes_replaced: 2
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "14x node_monitor_grace_period + 1m"
