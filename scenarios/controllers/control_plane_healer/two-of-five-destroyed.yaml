# Two of five control-plane machines are destroyed at once, and are replaced one after the other. Both dead members have to go first, because
# etcd accepts no learner while a voter is down.
#
# yaml-language-server: $schema=../schema.json
name: two-of-five-destroyed
behaviours: [N4, N5]

topology:
  type: overlapping-planes
  etcd: 5
  control_plane: 5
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
    target: etcd_minority

blast_radius:
  nodes: 2
  roles: [control_plane, etcd]

expect:
  guarantees: [control_plane_one_at_a_time, removal_keeps_quorum, refusals_explained, nothing_left_behind]
  end: ["control-plane machines replaced: 2"]

deadline: "2x healer_never_joined_after + 2m"
