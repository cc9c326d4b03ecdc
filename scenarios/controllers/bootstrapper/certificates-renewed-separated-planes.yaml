# etcd has machines of its own: its certificates and those of its clients are also renewed before they expire, and no TLS handshake fails.
#
# yaml-language-server: $schema=../schema.json
name: certificates-renewed-separated-planes
behaviours: [B9, B10]
drivers: [sim]

topology:
  type: separated-planes
  etcd: 1
  control_plane: 1
  workers: 1
  hosting: self_hosted
  certificate_lifetime: "25m"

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
      every: "5s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - name: cut
    at: "25m"
    kind: power_off
    target: all_control_planes
    duration: "30s"

blast_radius:
  nodes: 2
  roles: [control_plane, etcd]

probes:
  - name: api
    kind: api_read
    interval: "1s"
    timeout: "1s"
  - name: web
    kind: http
    service: web
    interval: "250ms"
    timeout: "1s"

expect:
  recovered_within: "400s"
  downtime_max:
    web: "2s"  # none expected; leaves room for late probes on a busy machine
  guarantees: [checkpoints_follow, certificates_renewed, no_acknowledged_write_lost, objects_preserved, nothing_left_behind]

deadline: "32m"
