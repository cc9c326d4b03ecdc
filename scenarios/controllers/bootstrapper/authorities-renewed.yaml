# The certificate authorities expire as well: their successors start signing in time, and after a power cut that follows the first
# authorities' expiry, everything comes back.
#
# yaml-language-server: $schema=../schema.json
name: authorities-renewed
behaviours: [B10]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 2
  workers: 1
  hosting: self_hosted
  certificate_lifetime: "25m"
  authority_lifetime: "75m"

workload:
  traffic:
    - kind: api
      clients: 1
      keys: 4
      every: "10s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - name: cut
    at: "80m"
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
  recovered_within: "400s"
  guarantees: [checkpoints_follow, certificates_renewed, no_acknowledged_write_lost, objects_preserved, nothing_left_behind]

deadline: "90m"
