# A pod comes while the disk is full and stray files keep the checkpointer from tidying up: its checkpoint is whole as soon as there is room. Long after
# that checkpoint has gone, a pod of the same name is bound to the node while the kubelet hangs, and gets none until it has run.
#
# yaml-language-server: $schema=../schema.json
name: checkpoint-made-late-and-anew
behaviours: [C1, C2, C11]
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
    kind: stray_files
    target: control_plane_0
    duration: "1.4x node_monitor_grace_period"
  - kind: config_disk_full
    target: control_plane_0
    duration: "0.5x node_monitor_grace_period"
  - kind: bind_pod
    target: control_plane_0
    duration: "1.6x node_monitor_grace_period"
  - after: "4.2x node_monitor_grace_period"
    kind: stop_process
    process: kubelet
    target: control_plane_0
    duration: "0.7x node_monitor_grace_period"
  - kind: bind_pod
    target: control_plane_0

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "10x node_monitor_grace_period + 1m"
