# Two checkpointers are restarted while API servers give them wrong answers: one finds no objects at all, and the other sees the state before
# its newest pod, which came while the disk was full. A restart dispels no doubt: no checkpoint is removed.
#
# yaml-language-server: $schema=../schema.json
name: checkpointers-restarted-in-doubt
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
    kind: config_disk_full
    target: control_plane_0
    duration: "0.5x node_monitor_grace_period"
  - kind: bind_pod
    target: control_plane_0
  - after: "1x node_monitor_grace_period"
    kind: mislead_checkpointer
    answers: old
    target: control_plane_0
    duration: "4x node_monitor_grace_period + 5s"
  - kind: mislead_checkpointer
    answers: nothing
    target: control_plane_1
    duration: "4x node_monitor_grace_period + 5s"
  - after: "0.2x node_monitor_grace_period"
    kind: kill_process
    process: checkpointer
    target: all_control_planes

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "10x node_monitor_grace_period + 1m"
