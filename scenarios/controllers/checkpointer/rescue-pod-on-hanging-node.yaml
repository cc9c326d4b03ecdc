# All controller-managers are lost while one control-plane node's kubelet hangs: its own stays Ready in the API although it is deleted, and the
# rescue pod that is put there never starts. Another node takes the rescue over.
#
# yaml-language-server: $schema=../schema.json
name: rescue-pod-on-hanging-node
behaviours: [R8]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 3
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
    kind: stop_process
    process: kube_controller_manager
    target: all_control_planes
    duration: "11x node_monitor_grace_period + 1m"
  - kind: stop_process
    process: kubelet
    target: control_plane_0
    duration: "11x node_monitor_grace_period + 1m"
  - kind: delete_pods
    process: kube_controller_manager
    target: all_control_planes
  - kind: stop_process
    process: checkpointer
    target: control_plane_1
    duration: "2x node_monitor_grace_period"
  - kind: stop_process
    process: checkpointer
    target: control_plane_2
    duration: "2x node_monitor_grace_period"

blast_radius:
  nodes: 3
  roles: [control_plane]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "20m"
