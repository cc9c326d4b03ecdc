# The only API server is a checkpoint whose pod is gone and whose grace is over, and the checkpointer cannot list the pods of other nodes. A list that
# failed says nothing about other API servers: the checkpoint stays.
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
  - at: "2s"
    kind: stop_process
    process: kube_controller_manager
    target: all_control_planes
    duration: "2m30s"
  - after: "1s"
    kind: delete_pods
    process: kube_apiserver
    target: all_control_planes
  - after: "75s"
    kind: disturb_calls
    process: checkpointer
    target: all_control_planes
    how: failing
    calls: "list pods"
    skip: 1
    times: 1
    duration: "30s"

blast_radius:
  nodes: 1
  roles: [control_plane]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "15x node_monitor_grace_period + 3m"
