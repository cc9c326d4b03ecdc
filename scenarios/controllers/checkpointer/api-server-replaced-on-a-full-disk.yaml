# The only API server's pod is replaced while no checkpoint can be written, and then the power fails. The old pod's checkpoint has stayed beyond
# its grace period, and brings the control plane back.
#
# yaml-language-server: $schema=../schema.json
name: api-server-replaced-on-a-full-disk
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
    duration: "30s"
  - after: "1s"
    kind: delete_pods
    process: kube_apiserver
    target: all_control_planes
  - after: "15s"
    kind: config_disk_full
    target: all_control_planes
    duration: "2m30s"
  - after: "2m20s"
    kind: power_off
    target: all_control_planes
    duration: "15s"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "10m"
