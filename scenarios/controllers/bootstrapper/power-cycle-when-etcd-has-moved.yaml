# The first machine loses its power when the first member of etcd has just been removed, and its manifest is still there. The bootstrapper goes on without it.
#
# yaml-language-server: $schema=../schema.json
name: power-cycle-when-etcd-has-moved
behaviours: [B6, B8]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0
  hosting: self_hosted
  etcd_in_pods: true

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - during: etcd_moved
    kind: power_off
    target: control_plane_0
    duration: "10s"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [checkpoints_follow, etcd_handed_over, objects_preserved, checkpoints_settled, nothing_left_behind]

deadline: "400s"
