# The checkpointer is removed from a node whose kubelet hangs just when the last checkpoint goes: it lives on for a while and makes no new ones. Its
# successor gets lists from before its own arrival for longer than the grace period, asks for its own pod, and removes nothing.
#
# yaml-language-server: $schema=../schema.json
name: checkpointer-withdrawn-and-back-unlisted
behaviours: [C8, C9]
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
    duration: "5x node_monitor_grace_period"
  - after: "1.1x node_monitor_grace_period"
    kind: stop_process
    process: kubelet
    target: control_plane_1
    duration: "0.7x node_monitor_grace_period"
  - after: "1.5x node_monitor_grace_period"
    kind: delete_pods
    process: kube_apiserver
    target: control_plane_1
  - after: "2x node_monitor_grace_period"
    kind: disturb_calls
    process: checkpointer
    target: control_plane_1
    how: lists_late
    duration: "3x node_monitor_grace_period"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]
  objects: [Node, Pod]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "14x node_monitor_grace_period + 1m"
