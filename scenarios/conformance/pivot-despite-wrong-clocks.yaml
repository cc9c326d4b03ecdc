# The clocks of the other control-plane nodes are behind while the cluster becomes self-hosted. The bootstrapper sees their heartbeats change, and counts them as alive.
#
# yaml-language-server: $schema=../schema.json
name: pivot-despite-wrong-clocks
behaviours: [B2, B5, B6]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 2
  workers: 0
  hosting: self_hosted

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - during: bootstrap
    kind: clock_jump
    target: control_plane_1
    offset: "1m"
    behind: true
    duration: "3m"
    until_recovered: true

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [checkpoints_follow, objects_preserved, checkpoints_settled, no_double_control_plane, nothing_left_behind]

deadline: "400s"
