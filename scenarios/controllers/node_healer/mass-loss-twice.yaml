# More workers lose power than the healer's fuse allows, and come back. When the same happens again, the healer holds still again, and says so
# again.
#
# yaml-language-server: $schema=../schema.json
name: mass-loss-twice
behaviours: [N2]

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
    kind: power_off
    target: 2_workers
    duration: "3x node_monitor_grace_period + 1.2x healer_unhealthy_after"
  - when: recovered
    at: "2x node_monitor_grace_period"
    kind: power_off
    target: 2_workers
    duration: "3x node_monitor_grace_period + 1.2x healer_unhealthy_after"

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "16x node_monitor_grace_period + 3x healer_unhealthy_after + 1m"
