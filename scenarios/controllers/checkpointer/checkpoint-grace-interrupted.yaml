# A deleted API server's checkpoint serves beside its successor while etcd stalls twice, each time for one look of the checkpointer: the grace period
# goes on. When that happens to the next API server and the checkpointer is restarted instead, the checkpoint keeps running.
#
# yaml-language-server: $schema=../schema.json
name: checkpoint-grace-interrupted
behaviours: [C7, C15]
drivers: [sim]

topology:
  type: standalone
  etcd: 1
  control_plane: 1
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
    target: control_plane_0
  - after: "0.5x node_monitor_grace_period"
    kind: stop_process
    process: etcd
    target: control_plane_0
    duration: "0.13x node_monitor_grace_period"
  - after: "0.5x node_monitor_grace_period"
    kind: stop_process
    process: etcd
    target: control_plane_0
    duration: "0.13x node_monitor_grace_period"
  - after: "2.5x node_monitor_grace_period"
    kind: delete_pods
    process: kube_apiserver
    target: control_plane_0
  - after: "0.5x node_monitor_grace_period"
    kind: kill_process
    process: checkpointer
    target: control_plane_0

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, no_double_control_plane, nothing_left_behind]

deadline: "12x node_monitor_grace_period + 1m"
