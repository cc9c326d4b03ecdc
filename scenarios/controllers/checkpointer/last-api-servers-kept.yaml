# All API server pods of a self-hosted control plane are deleted while no controller-manager can create new ones. Their checkpoints are all that is left, and
# keep serving beyond the grace period: without them no controller could ever bring an API server back.
#
# yaml-language-server: $schema=../schema.json
name: last-api-servers-kept
behaviours: [C15]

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
    duration: "3x node_monitor_grace_period"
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

deadline: "15x node_monitor_grace_period"
