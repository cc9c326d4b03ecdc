# Two workers fall silent together. The first in order is back just before its time is up, and the healer's watches do not report it: it reads the nodes
# again, and replaces the other one.
#
# yaml-language-server: $schema=../schema.json
name: one-of-two-returns-unheard
behaviours: [N1, O4]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all

faults:
  - at: "2s"
    kind: power_off
    target: worker_0
    duration: "0.9x healer_unhealthy_after"
  - at: "2s"
    kind: power_off
    target: worker_1
  - at: "0.8x healer_unhealthy_after"
    kind: disturb_calls
    how: events_stop
    target: node_healer_leader
    process: node_healer
    duration: "0.5x healer_unhealthy_after + 2x node_monitor_grace_period"

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 1
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "6x node_monitor_grace_period + 3x healer_unhealthy_after + 2m"
