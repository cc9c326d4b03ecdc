# One control-plane machine is off for long, just after its clock was an hour ahead, and the other one is wiped. The control plane is recovered there,
# and hosts itself without waiting for the silent node, whose last heartbeat lies in the future.
#
# yaml-language-server: $schema=../schema.json
name: control-plane-recovered-without-a-node
behaviours: [R1, R5]
drivers: [sim]

topology:
  type: separated-planes
  etcd: 1
  control_plane: 2
  workers: 1
  hosting: self_hosted

workload:
  deployments:
    - name: web
      image: echo
      replicas: 2
      service: web
  traffic:
    - kind: api
      clients: 2
      keys: 4
      every: "500ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: clock_jump
    target: control_plane_1
    offset: "1h"
    duration: "1x node_monitor_grace_period"
  - after: "0.5x node_monitor_grace_period"
    kind: power_off
    target: control_plane_1
    duration: "1x machine_provision_delay + 4x node_monitor_grace_period + 2m"
  - after: "1s"
    kind: reinstall_machine
    target: control_plane_0

blast_radius:
  nodes: 2
  roles: [control_plane]

expect:
  guarantees: [no_acknowledged_write_lost, no_double_control_plane, nothing_left_behind]

deadline: "1200s"
