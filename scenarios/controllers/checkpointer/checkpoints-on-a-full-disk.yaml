# The API servers get new pods while no checkpoint can be written. The checkpointers catch up when there is room again, so that the control plane
# survives a later power cut.
#
# yaml-language-server: $schema=../schema.json
name: checkpoints-on-a-full-disk
behaviours: [C1, C15]
drivers: [sim]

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
    kind: config_disk_full
    target: all_control_planes
    duration: "3x node_monitor_grace_period"
  - after: "1s"
    kind: delete_pods
    process: kube_apiserver
    target: control_plane_1
  - after: "6x node_monitor_grace_period"
    kind: power_off
    target: all_control_planes
    duration: "0.5x node_monitor_grace_period"

blast_radius:
  nodes: 2
  roles: [control_plane, etcd]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, no_acknowledged_write_lost, nothing_left_behind]

deadline: "20x node_monitor_grace_period"
