# Like machines-return-elsewhere, but with a self-hosted control plane.
#
# yaml-language-server: $schema=../schema.json
name: machines-return-elsewhere-self-hosted
behaviours: [C14, E15]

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
    at: "2s"
    kind: power_off
    target: all_nodes
    duration: "30s"
    addresses: changed

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

probes:
  - name: api
    kind: api_read
    interval: "500ms"
    timeout: "1s"

expect:
  guarantees: [checkpoints_follow, no_acknowledged_write_lost, objects_preserved, members_hold_same_data, etcd_members_listed, nothing_left_behind]

deadline: "400s"
