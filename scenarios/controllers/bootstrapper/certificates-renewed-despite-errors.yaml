# The API is away for minutes before certificates are due. Who renews them tries again: all are renewed in time, and a later power cut finds valid ones.
#
# yaml-language-server: $schema=../schema.json
name: certificates-renewed-despite-errors
behaviours: [B9, B10, C11]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 2
  workers: 0
  hosting: self_hosted
  certificate_lifetime: "25m"

workload:
  traffic:
    - kind: api
      clients: 1
      keys: 4
      every: "5s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "10m"
    kind: stop_process
    process: etcd
    target: all_etcd
    duration: "3m"
  - name: cut
    at: "45m"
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

expect:
  guarantees: [checkpoints_follow, certificates_renewed, no_acknowledged_write_lost, objects_preserved, nothing_left_behind]

deadline: "1h"
