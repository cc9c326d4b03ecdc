# Certificates are renewed before they expire, again and again: a power cut after two of their lifetimes finds valid ones everywhere.
#
# yaml-language-server: $schema=../schema.json
name: certificates-renewed-again
behaviours: [B9, B10, C11]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 2
  workers: 0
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
  guarantees: [certificates_renewed, no_acknowledged_write_lost, objects_preserved, nothing_left_behind]

deadline: "1h"
