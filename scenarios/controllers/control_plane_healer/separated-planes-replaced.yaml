# An etcd machine and an API server machine are destroyed. Each is replaced by a machine of its own role.
#
# yaml-language-server: $schema=../schema.json
name: separated-planes-replaced
behaviours: [N4, N5]

topology:
  type: separated-planes
  etcd: 3
  control_plane: 2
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
    kind: destroy_machine
    target: one_etcd
  - after: "1s"
    kind: destroy_machine
    target: one_control_plane

blast_radius:
  nodes: 2
  roles: [control_plane, etcd]

expect:
  guarantees: [etcd_members_listed, control_plane_one_at_a_time, nothing_left_behind]
  end: ["control-plane machines replaced: 2"]

deadline: "2x healer_never_joined_after + 2m"
