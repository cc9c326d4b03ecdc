# The checkpointer is removed from one node while everything else there keeps running: after the grace period it removes all checkpoints,
# its own last. A checkpoint left behind would have no one to manage it, and would start an outdated pod after the node's next power cut.
#
# yaml-language-server: $schema=../schema.json
name: checkpointer-withdrawn
behaviours: [C9]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1
  hosting: self_hosted

workload:
  traffic:
    - kind: api
      clients: 2
      keys: 4
      every: "500ms"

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
    duration: "3x node_monitor_grace_period"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]
  objects: [Node]

probes:
  - name: api
    kind: api_read
    interval: "500ms"
    timeout: "1s"

expect:
  downtime_max:
    api: "3s"
  guarantees: [checkpoints_follow, no_acknowledged_write_lost, objects_preserved, checkpoints_settled, no_double_control_plane, nothing_left_behind]

deadline: "12x node_monitor_grace_period"
