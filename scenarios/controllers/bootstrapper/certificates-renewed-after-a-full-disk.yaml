# No certificate can be written when the first ones are due. They are renewed as soon as there is room again.
#
# yaml-language-server: $schema=../schema.json
name: certificates-renewed-after-a-full-disk
behaviours: [B9, B10]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1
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
    kind: config_disk_full
    target: all_nodes
    duration: "5m"
  - at: "30m"
    kind: power_off
    target: all_control_planes
    duration: "30s"

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [certificates_renewed, no_acknowledged_write_lost, nothing_left_behind]

deadline: "45m"
