# The only API server that answers is a checkpoint whose pod is gone. Another node has a pod, but that one is down and relieves nobody: the
# checkpoint stays.
#
# yaml-language-server: $schema=../schema.json
name: last-api-server-beside-a-dead-one
behaviours: [C15]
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
  api_servers_ready: all

faults:
  - at: "1s"
    kind: kill_process
    process: kube_apiserver
    target: control_plane_1
    duration: "5x node_monitor_grace_period"
  - after: "1x node_monitor_grace_period"
    kind: stop_process
    process: kube_controller_manager
    target: all_control_planes
    duration: "4x node_monitor_grace_period"
  - after: "1s"
    kind: delete_pods
    process: kube_apiserver
    target: control_plane_0

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "30x node_monitor_grace_period"
