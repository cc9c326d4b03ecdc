# A Node is deleted while the healer's watches are silent. It learns of that from the list that it reads before it would replace another worker,
# and only later from its watch. The replacement gets the zone of the deleted Node all the same.
#
# yaml-language-server: $schema=../schema.json
name: node-deleted-unheard
behaviours: [N1, O3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3
  zones: 3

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
    duration: "4x node_monitor_grace_period + 1x healer_unhealthy_after"
  - at: "1x healer_unhealthy_after"
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: events_stop
    duration: "2x node_monitor_grace_period"
  - after: "100ms"
    kind: delete_node
    target: worker_1

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  nodes_replaced: 1
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "8x node_monitor_grace_period + 2x healer_unhealthy_after + 2m"
