# A worker is lost, comes back and is lost again while the healer's watches are silent. When the healer reads the nodes again, it sees that
# the worker was Ready in between, and counts its absence from the second loss.
#
# yaml-language-server: $schema=../schema.json
name: worker-lost-again-unheard
behaviours: [N1, O4]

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
  - at: "2s"
    kind: power_off
    target: worker_0
    duration: "0.4x healer_unhealthy_after"
  - at: "0.35x healer_unhealthy_after"
    kind: disturb_calls
    how: events_stop
    target: node_healer_leader
    process: node_healer
    duration: "1.2x healer_unhealthy_after"
  - at: "0.7x healer_unhealthy_after"
    kind: power_off
    target: worker_0
    duration: "0.8x healer_unhealthy_after"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "6x node_monitor_grace_period + 3x healer_unhealthy_after + 2m"
