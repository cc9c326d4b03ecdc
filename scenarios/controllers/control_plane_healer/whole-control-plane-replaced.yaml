# An administrator asks to replace all three control-plane machines. In the end none of the first machines is left, and no write is lost.
#
# yaml-language-server: $schema=../schema.json
name: whole-control-plane-replaced
behaviours: [N4, N6]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1

controllers:
  control_plane_healer: {}

workload:
  traffic:
    - kind: api
      clients: 4
      keys: 8
      watchers: 2
      every: "0.2x node_monitor_grace_period"

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: mark_node
    target: all_control_planes
    mark: replace

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]
  objects: [Node]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, watches_complete, never_below_quorum, control_plane_one_at_a_time, leadership_moved_first, nothing_left_behind]
  end: ["control-plane machines replaced: 3"]

deadline: "2x healer_never_joined_after + 2m"
