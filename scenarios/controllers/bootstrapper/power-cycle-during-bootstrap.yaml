# The power fails during bootstrap, just after the temporary API server has come up. When power is back, the bootstrapper continues from its
# journal, and the cluster ends up like any other.
#
# yaml-language-server: $schema=../schema.json
name: power-cycle-during-bootstrap
behaviours: [B6, B7]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1
  hosting: self_hosted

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
    during: bootstrap
    kind: power_off
    target: all_nodes
    duration: "5s"

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

probes:
  - name: api
    kind: api_read
    interval: "500ms"
    timeout: "1s"

expect:
  guarantees: [checkpoints_follow, no_acknowledged_write_lost, objects_preserved, checkpoints_settled, no_double_control_plane, nothing_left_behind]

deadline: "400s"
