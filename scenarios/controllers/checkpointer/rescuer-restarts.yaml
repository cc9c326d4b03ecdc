# The checkpointer that made a rescue pod ends before the scheduler is back. The next one removes that pod.
#
# yaml-language-server: $schema=../schema.json
name: rescuer-restarts
behaviours: [R8]
drivers: [sim]

topology:
  type: standalone
  etcd: 1
  control_plane: 1
  workers: 0
  hosting: self_hosted
  restart_wait_max: "1s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: stop_process
    process: kube_scheduler
    target: control_plane_0
    duration: "3.2x node_monitor_grace_period"
  - after: "3x node_monitor_grace_period"
    kind: kill_process
    process: checkpointer
    target: control_plane_0

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [checkpoints_settled, nothing_left_behind]

deadline: "12x node_monitor_grace_period + 1m"
