# Two workers lose their machines while the API lists nodes as they were before, though its watch is right. The healer does not believe the old lists,
# and replaces both.
#
# yaml-language-server: $schema=../schema.json
name: healer-sees-old-lists
behaviours: [N1, O3]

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
  etcd_healthy: all

faults:
  - at: "2s"
    kind: destroy_machine
    target: "2_workers"
  - after: "1s"
    kind: disturb_calls
    how: lists_late
    target: node_healer_leader
    process: node_healer
    duration: "2x node_monitor_grace_period"

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 2
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "2x floor + 10m"
