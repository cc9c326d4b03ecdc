# A Secret that cannot be renewed lies among those of the control plane. The others are renewed in time all the same.
#
# yaml-language-server: $schema=../schema.json
name: certificates-renewed-beside-a-stray-secret
behaviours: [B9, B10]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 0
  hosting: self_hosted
  certificate_lifetime: "25m"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: stray_secret
    target: control_plane_0
    duration: "25m"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

expect:
  guarantees: [certificates_renewed, nothing_left_behind]

deadline: "35m"
