# An API server's pod is replaced between two looks of the checkpointer, which is then restarted and shown the state before the new pod came. It has
# noted the newer answer, and keeps the new pod's checkpoint.
#
# yaml-language-server: $schema=../schema.json
name: checkpointer-restarted-after-an-exchange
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
    kind: delete_pods
    process: kube_apiserver
    target: control_plane_1
  - after: "0.4x node_monitor_grace_period"
    kind: mislead_checkpointer
    answers: old
    target: control_plane_1
    duration: "3x node_monitor_grace_period + 5s"
  - after: "0.2x node_monitor_grace_period"
    kind: kill_process
    process: checkpointer
    target: control_plane_1

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "10x node_monitor_grace_period + 1m"
