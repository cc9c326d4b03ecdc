# The only API server is a checkpoint whose pod is gone, and many of the checkpointer's calls to it fail. A list that failed says nothing about other
# API servers: the checkpoint stays.
#
# yaml-language-server: $schema=../schema.json
name: last-api-servers-kept-in-doubt
behaviours: [C15]
drivers: [sim]

topology:
  type: overlapping-planes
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
  - at: "1s"
    kind: disturb_calls
    process: checkpointer
    target: all_control_planes
    how: failing
    chance: "30%"
    duration: "6x node_monitor_grace_period"
  - at: "2s"
    kind: stop_process
    process: kube_controller_manager
    target: all_control_planes
    duration: "6x node_monitor_grace_period"
  - after: "1s"
    kind: delete_pods
    process: kube_apiserver
    target: all_control_planes

blast_radius:
  nodes: 1
  roles: [control_plane]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "20x node_monitor_grace_period"
