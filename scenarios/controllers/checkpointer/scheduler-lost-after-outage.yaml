# The API is away for a while. Later all schedulers hang, and their pods are deleted: the checkpointers have put the outage behind them, and
# make a rescue pod in time.
#
# yaml-language-server: $schema=../schema.json
name: scheduler-lost-after-outage
behaviours: [R8]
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
    process: etcd
    target: all_etcd
    duration: "1x node_monitor_grace_period"
  - when: recovered
    at: "2x node_monitor_grace_period"
    kind: stop_process
    process: kube_scheduler
    target: all_control_planes
    duration: "2x termination_grace_period"
  - kind: delete_pods
    process: kube_scheduler
    target: all_control_planes

blast_radius:
  nodes: 2
  roles: [control_plane, etcd]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, objects_preserved, checkpoints_settled, no_double_control_plane, nothing_left_behind]

deadline: "15m"
