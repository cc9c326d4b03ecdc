# A control-plane node's clock is behind, and its API server hangs, while the cluster becomes self-hosted. The bootstrapper sees the node's
# heartbeats change, counts it as alive, and waits for it.
#
# yaml-language-server: $schema=../schema.json
name: pivot-despite-wrong-clocks
behaviours: [B2, B5, B6]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 2
  workers: 0
  hosting: self_hosted

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - during: pivot
    kind: stop_process
    process: kube_apiserver
    target: control_plane_1
    duration: "1x node_lease_duration + 10s"   # longer than a silent node is waited for
  - during: pivot
    kind: clock_jump
    target: control_plane_1
    offset: "1m"
    behind: true
    duration: "1x node_lease_duration + 10s"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [checkpoints_settled, no_double_control_plane, nothing_left_behind]

deadline: "400s"
