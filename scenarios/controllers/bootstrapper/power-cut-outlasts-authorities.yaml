# The whole cluster is without power until its first authorities have expired. The machines renew their certificates with the successors, and
# so does the recovery when the control-plane machine is wiped later.
#
# yaml-language-server: $schema=../schema.json
name: power-cut-outlasts-authorities
behaviours: [B10, C14, R1]
drivers: [sim]

topology:
  type: separated-planes
  etcd: 1
  control_plane: 1
  workers: 1
  hosting: self_hosted
  certificate_lifetime: "25m"
  authority_lifetime: "75m"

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
    duration: "80m"
  - when: recovered
    at: "10s"
    kind: reinstall_machine
    target: all_control_planes

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [nothing_left_behind]

deadline: "100m"
