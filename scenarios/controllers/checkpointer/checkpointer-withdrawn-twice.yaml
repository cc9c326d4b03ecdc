# The checkpointer is removed from a node and put back, and its successor is removed before the grace period is over. The checkpoints
# stay for a whole grace period after the successor has gone.
#
# yaml-language-server: $schema=../schema.json
name: checkpointer-withdrawn-twice
behaviours: [C9]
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
  - at: "2s"
    kind: mark_node
    target: control_plane_1
    mark: unprotect
    duration: "0.1x node_monitor_grace_period"
  - after: "0.9x node_monitor_grace_period"
    kind: mark_node
    target: control_plane_1
    mark: unprotect
    duration: "4x node_monitor_grace_period"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]
  objects: [Node]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "12x node_monitor_grace_period + 1m"
