# Somebody has left broken files among the manifests. Checkpoints are made and removed all the same, they bring the control plane back after a
# power cut, and the files stay where they are.
#
# yaml-language-server: $schema=../schema.json
name: checkpoints-beside-stray-files
behaviours: [C1, C15]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 2
  workers: 0
  hosting: self_hosted

workload:
  traffic:
    - kind: api
      clients: 1
      keys: 4
      every: "5s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "1s"
    kind: stray_files
    target: all_control_planes
    duration: "15x node_monitor_grace_period"
    until_recovered: true
  - after: "1s"
    kind: delete_pods
    process: kube_apiserver
    target: control_plane_1
  - after: "3x node_monitor_grace_period"
    kind: power_off
    target: all_control_planes
    duration: "0.5x node_monitor_grace_period"

blast_radius:
  nodes: 2
  roles: [control_plane, etcd]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, no_acknowledged_write_lost, nothing_left_behind]

deadline: "20x node_monitor_grace_period + 2m"
