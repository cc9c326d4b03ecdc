# Like power-cut-outlasts-certificates, but with a self-hosted control plane: its API servers start from checkpoints whose certificates have
# expired, and kubelets that can no longer identify themselves must be admitted before anything can sign new certificates for them.
#
# yaml-language-server: $schema=../schema.json
name: power-cut-outlasts-certificates-self-hosted
behaviours: [B10, C14]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1
  hosting: self_hosted
  certificate_lifetime: "24h"

workload:
  deployments:
    - name: web
      image: echo
      replicas: 2
      service: web
  traffic:
    - kind: api
      clients: 1
      keys: 4
      every: "1m"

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
    duration: "30h"

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [checkpoints_follow, no_acknowledged_write_lost, objects_preserved, nothing_left_behind]

deadline: "31h"
