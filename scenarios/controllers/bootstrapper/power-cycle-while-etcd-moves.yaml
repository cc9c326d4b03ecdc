# The power fails while etcd moves from its first member into pods. When power is back, the bootstrapper finds out how far it had come, and
# goes on from there.
#
# yaml-language-server: $schema=../schema.json
name: power-cycle-while-etcd-moves
behaviours: [B6, B8]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1
  hosting: self_hosted
  etcd_in_pods: true

workload:
  deployments:
    - name: web
      image: echo
      replicas: 2
      service: web
  traffic:
    - kind: api
      clients: 2
      keys: 4
      every: "500ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - name: cut
    during: pivot
    at: "3s"   # the first new member has caught up, and has no checkpoint yet
    kind: power_off
    target: all_control_planes
    duration: "10s"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

expect:
  guarantees: [checkpoints_follow, etcd_handed_over, no_acknowledged_write_lost, objects_preserved, checkpoints_settled, nothing_left_behind]

deadline: "400s"
