# The healer decides to replace a worker, and is frozen before it does anything. Meanwhile the worker comes back, and later goes away again, briefly. That
# silence is a new one, and the old decision does not hold for it.
#
# yaml-language-server: $schema=../schema.json
name: worker-back-and-away-again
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

faults:
  - at: "2s"
    kind: power_off
    target: worker_0
    duration: "1x healer_unhealthy_after + 1.5x node_monitor_grace_period"
  - after: "1x healer_unhealthy_after"
    kind: stop_at_write
    target: node_healer_leader
    process: node_healer
    duration: "3x node_monitor_grace_period"
  - after: "1x node_monitor_grace_period"
    kind: power_off
    target: worker_0
    duration: "4x node_monitor_grace_period"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 0
  guarantees: [nothing_left_behind]

deadline: "30m"
