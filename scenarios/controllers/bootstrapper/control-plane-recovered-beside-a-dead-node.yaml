# One control-plane machine is off for long, and the other one is wiped. The control plane is recovered there, and does not take the last
# heartbeat that etcd holds of the silent node for a sign of life.
#
# yaml-language-server: $schema=../schema.json
name: control-plane-recovered-beside-a-dead-node
behaviours: [R1, R5]
drivers: [sim]

topology:
  type: separated-planes
  etcd: 1
  control_plane: 2
  workers: 1
  hosting: self_hosted

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: power_off
    target: control_plane_1
    duration: "1x machine_provision_delay + 2x node_lease_duration + 2m"
  - after: "1s"
    kind: reinstall_machine
    target: control_plane_0

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [no_double_control_plane, nothing_left_behind]

deadline: "1200s"
