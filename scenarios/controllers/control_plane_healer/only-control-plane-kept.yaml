# An administrator asks to replace the only control-plane machine. The healer refuses and says why.
#
# yaml-language-server: $schema=../schema.json
name: only-control-plane-kept
behaviours: [N4, N5]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

controllers:
  control_plane_healer: {}

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: mark_node
    target: control_plane_0
    mark: replace
    duration: "20x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]
  objects: [Node]

expect:
  guarantees: [refusals_explained, nothing_left_behind]
  end: ["control-plane machines replaced: 0"]

deadline: "2x healer_never_joined_after + 2m"
