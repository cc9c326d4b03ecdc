# A paused healer sees a lost worker and does nothing about it, however long the worker is away.
#
# yaml-language-server: $schema=../schema.json
name: healer-paused
behaviours: [N11]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer:
    paused: true

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all

faults:
  - at: "2s"
    kind: power_off
    target: one_worker
    duration: "1.5x node_monitor_grace_period + 1.5x healer_unhealthy_after"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  detected_within: "1x node_monitor_grace_period + 2x node_monitor_period + 2s"
  recovered_within: "4x node_monitor_grace_period + 1.5x healer_unhealthy_after + 30s"
  nodes_replaced: 0
  guarantees: [nothing_left_behind]

deadline: "6x node_monitor_grace_period + 2x healer_unhealthy_after + 1m"
