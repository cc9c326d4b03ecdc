# The checkpointer dies between the two files of a certificate that it renews for etcd. The next one renews it again, so that key and certificate fit
# when etcd starts after a power cut.
#
# yaml-language-server: $schema=../schema.json
name: certificates-renewed-halfway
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
  within: "6m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "19m"
    kind: power_off
    target: all_control_planes
    duration: "10s"

mishaps:
  - process: checkpointer
    call: "WRITE /etc/kubernetes/pki/etcd/server.*"
    how: killed

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

expect:
  guarantees: [nothing_left_behind]

deadline: "25m"
