# A power cut outlasts the certificates, and at the boot the disk cannot read them at first. The machine tries again within seconds.
#
# yaml-language-server: $schema=../schema.json
name: certificates-unreadable-at-boot
behaviours: [B10, C14]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 0
  hosting: self_hosted
  certificate_lifetime: "10h"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: power_off
    target: all_nodes
    duration: "11h"

mishaps:
  - process: skidpad_bootstrap
    call: "READ /etc/kubernetes/pki/etcd/server.crt"
    skip: 1
    how: failing

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  recovered_within: "11h9m"
  guarantees: [nothing_left_behind]

deadline: "12h"
