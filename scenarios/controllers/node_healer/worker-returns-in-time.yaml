# The healer has written down that it will replace a lost worker, and freezes before it does anything. When it continues, the worker is back:
# it drops its decision.
#
# yaml-language-server: $schema=../schema.json
name: worker-returns-in-time
behaviours: [N1, O2]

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

faults:
  - at: "2s"
    kind: power_off
    target: worker_0
    duration: "1x healer_unhealthy_after + 3x node_monitor_grace_period"
  - at: "1x healer_unhealthy_after"
    kind: stop_at_write
    target: node_healer_leader
    process: node_healer
    duration: "5x node_monitor_grace_period"
  - when: recovered
    at: "1s"
    kind: destroy_machine
    target: worker_1

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 1
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "12x node_monitor_grace_period + 3x healer_unhealthy_after + 2m"
