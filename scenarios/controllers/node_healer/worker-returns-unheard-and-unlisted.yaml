# A lost worker is back just before the healer would replace it. The healer's watches do not tell, and its list of the nodes fails: it does nothing
# until it has one.
#
# yaml-language-server: $schema=../schema.json
name: worker-returns-unheard-and-unlisted
behaviours: [N1, O4]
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
  etcd_healthy: all

faults:
  - at: "2s"
    kind: power_off
    target: worker_0
    duration: "0.9x healer_unhealthy_after"
  - at: "0.8x healer_unhealthy_after"
    kind: disturb_calls
    how: events_stop
    target: node_healer_leader
    process: node_healer
    duration: "0.5x healer_unhealthy_after + 2x node_monitor_grace_period"
  - kind: disturb_calls
    how: failing
    calls: "list nodes"
    target: node_healer_leader
    process: node_healer
    duration: "0.5x healer_unhealthy_after + 1x node_monitor_grace_period"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "6x node_monitor_grace_period + 3x healer_unhealthy_after + 2m"
