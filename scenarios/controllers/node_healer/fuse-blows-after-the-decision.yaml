# The healer has written down that it will replace a lost worker, and freezes before it does anything. When it continues, more workers are away
# than its fuse allows: it drops its decision, and all come back.
#
# yaml-language-server: $schema=../schema.json
name: fuse-blows-after-the-decision
behaviours: [N2]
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
    kind: power_off
    target: worker_0
    duration: "1x healer_unhealthy_after + 6x node_monitor_grace_period"
  - at: "1x healer_unhealthy_after"
    kind: stop_at_write
    target: node_healer_leader
    process: node_healer
    duration: "2.5x node_monitor_grace_period"
  - after: "100ms"
    kind: power_off
    target: worker_1
    duration: "6x node_monitor_grace_period"

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "12x node_monitor_grace_period + 2x healer_unhealthy_after + 2m"
