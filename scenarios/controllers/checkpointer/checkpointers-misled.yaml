# API servers give wrong answers to three checkpointers for longer than the grace period: one never sees the node's API server in a list,
# one sees the state before its newest pod was created, and one finds no objects at all. All pods keep running, so no checkpoint may be
# removed or changed.
#
# yaml-language-server: $schema=../schema.json
name: checkpointers-misled
behaviours: [C7, C8]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0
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
  - name: guest
    at: "0.1x node_monitor_grace_period"
    kind: bind_pod
    target: control_plane_0
  - at: "0.8x node_monitor_grace_period"
    kind: mislead_checkpointer
    answers: old
    target: same_as_guest
    duration: "2.6x node_monitor_grace_period"
  - kind: mislead_checkpointer
    answers: partial
    target: control_plane_1
    duration: "2.6x node_monitor_grace_period"
  - kind: mislead_checkpointer
    answers: nothing
    target: control_plane_2
    duration: "2.6x node_monitor_grace_period"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, no_acknowledged_write_lost, objects_preserved, checkpoints_settled, no_double_control_plane, nothing_left_behind]

deadline: "8x node_monitor_grace_period"
