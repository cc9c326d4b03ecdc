# API servers give wrong answers to two checkpointers for longer than the grace period. One is restarted meanwhile, and the other's questions
# about single pods time out. Neither a restart nor a missing answer dispels a doubt: no checkpoint is removed.
#
# yaml-language-server: $schema=../schema.json
name: checkpointers-misled-on-a-bad-day
behaviours: [C7, C8]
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
    kind: disturb_calls
    target: control_plane_1
    process: checkpointer
    how: timed_out
    calls: "get pods"
    chance: "100%"
    duration: "4x node_monitor_grace_period"
  - kind: mislead_checkpointer
    answers: partial
    target: control_plane_1
    duration: "3x node_monitor_grace_period"
  - kind: mislead_checkpointer
    answers: nothing
    target: control_plane_0
    duration: "4x node_monitor_grace_period"
  - after: "0.2x node_monitor_grace_period"
    kind: kill_process
    process: checkpointer
    target: control_plane_0

blast_radius:
  nodes: 2
  roles: [control_plane, etcd]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "10x node_monitor_grace_period + 1m"
