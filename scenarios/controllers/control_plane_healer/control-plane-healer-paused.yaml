# A paused healer does not replace a machine, even on request, and says why.
#
# yaml-language-server: $schema=../schema.json
name: control-plane-healer-paused
behaviours: [N11]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1

controllers:
  control_plane_healer:
    paused: true

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: mark_node
    target: one_control_plane
    mark: replace
    duration: "12x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]
  objects: [Node]

expect:
  guarantees: [control_plane_patient, refusals_explained, nothing_left_behind]
  end: ["control-plane machines replaced: 0"]

deadline: "2x healer_never_joined_after + 2m"
