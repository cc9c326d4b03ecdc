# The only API server that answers is a checkpoint whose pod is gone. The pod on the other node is being deleted, and is Ready only because its
# kubelet hangs. It relieves nobody: the checkpoint keeps serving beyond the grace period.
#
# yaml-language-server: $schema=../schema.json
name: last-api-server-beside-a-deleted-one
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
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: stop_process
    process: kube_controller_manager
    target: all_control_planes
    duration: "4x node_monitor_grace_period"
  - kind: stop_process
    process: kubelet
    target: control_plane_1
    duration: "4x node_monitor_grace_period"
  - kind: delete_pods
    process: kube_apiserver
    target: all_control_planes
  - after: "0.5x node_monitor_grace_period"
    kind: kill_process
    process: kube_apiserver
    target: control_plane_1

blast_radius:
  nodes: 2
  roles: [control_plane, etcd]
  objects: [Pod]

probes:
  - name: api
    kind: api_read
    interval: "500ms"
    timeout: "1s"

expect:
  downtime_max:
    api: "0.5x node_monitor_grace_period + 2s"
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "15x node_monitor_grace_period + 1m"
