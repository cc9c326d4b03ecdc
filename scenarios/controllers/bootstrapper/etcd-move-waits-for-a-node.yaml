# A node is off for longer than the bootstrapper waits for a step of etcd's move into pods. It gives up and begins again, and the first
# member stays until that node's member votes as well.
#
# yaml-language-server: $schema=../schema.json
name: etcd-move-waits-for-a-node
behaviours: [B6, B8]
drivers: [sim]
profile: kubernetes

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
  - during: pivot
    kind: power_off
    target: control_plane_2
    duration: "5m45s"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

expect:
  guarantees: [etcd_handed_over, checkpoints_settled, nothing_left_behind]

deadline: "15m"
