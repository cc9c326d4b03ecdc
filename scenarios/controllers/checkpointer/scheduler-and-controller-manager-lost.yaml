# All schedulers and controller-managers hang, and their pods are deleted: none is left to create or schedule another. A rescue pod of each
# does so, and is removed when the cluster's own are back.
#
# yaml-language-server: $schema=../schema.json
name: scheduler-and-controller-manager-lost
behaviours: [R8]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1
  hosting: self_hosted

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - name: late                # the cluster is self-hosted only when this one serves as well
    during: pivot
    kind: stop_process
    process: kube_scheduler
    target: control_plane_2
    duration: "0.6x node_monitor_grace_period"
  - at: "2s"
    kind: stop_process
    process: kube_scheduler
    target: all_control_planes
    duration: "2x termination_grace_period"
  - kind: stop_process
    process: kube_controller_manager
    target: all_control_planes
    duration: "2x termination_grace_period"
  - kind: delete_pods
    process: kube_scheduler
    target: all_control_planes
  - kind: delete_pods
    process: kube_controller_manager
    target: all_control_planes

blast_radius:
  nodes: 3
  roles: [control_plane]
  objects: [Pod]

probes:
  - name: api
    kind: api_read
    interval: "500ms"
    timeout: "1s"

expect:
  recovered_within: "120s + 2x termination_grace_period"
  downtime_max:
    api: "3s"
  guarantees: [checkpoints_follow, objects_preserved, checkpoints_settled, no_double_control_plane, nothing_left_behind]

deadline: "5m"
