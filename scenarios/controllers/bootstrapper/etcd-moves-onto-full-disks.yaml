# Two nodes have no room for the checkpoints of their new etcd members. These get no vote, so the cluster survives a power cut.
#
# yaml-language-server: $schema=../schema.json
name: etcd-moves-onto-full-disks
behaviours: [B8, C1]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0
  hosting: self_hosted
  etcd_in_pods: true

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - during: pivot   # the pivot lasts until the power cut, however far etcd has come
    kind: stop_process
    process: kube_scheduler
    target: control_plane_2
    duration: "1.3x node_monitor_grace_period + 22s"
  - during: pivot
    kind: stop_process
    process: checkpointer
    target: control_plane_0
    duration: "0.4x node_monitor_grace_period + 3s"
  - during: pivot
    at: "0.3x node_monitor_grace_period + 2s"
    kind: config_disk_full
    target: control_plane_1
    duration: "1x node_monitor_grace_period + 20s"
  - during: pivot
    kind: config_disk_full
    target: control_plane_2
    duration: "1x node_monitor_grace_period + 20s"
  - during: pivot
    at: "0.9x node_monitor_grace_period + 18s"
    kind: power_off
    target: all_control_planes
    duration: "10s"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

expect:
  guarantees: [etcd_handed_over, checkpoints_settled, nothing_left_behind]

deadline: "400s"
