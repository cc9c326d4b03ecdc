# A control-plane node loses power while the cluster is becoming self-hosted, and many calls of the bootstrapper fail meanwhile. It takes no
# look that failed for one that found nothing missing: the temporary control plane stays until the node is back.
#
# yaml-language-server: $schema=../schema.json
name: pivot-waits-through-errors
behaviours: [B2, B5, B6]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0
  hosting: self_hosted

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - name: cut
    during: pivot
    kind: power_off
    target: control_plane_2
    duration: "0.6x node_monitor_grace_period"
  - kind: disturb_calls
    target: control_plane_0
    process: skidpad_bootstrap
    how: failing
    chance: "20%"
    during: bootstrap
    duration: "1x node_monitor_grace_period"

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [checkpoints_settled, no_double_control_plane, nothing_left_behind]

deadline: "400s"
