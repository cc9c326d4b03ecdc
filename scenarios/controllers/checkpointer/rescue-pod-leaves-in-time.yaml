# The scheduler comes back long after its rescue pod began, which stays until the scheduler has been Ready for the whole waiting time. After a second
# rescue the pod cannot be deleted at first, and goes at a later try.
#
# yaml-language-server: $schema=../schema.json
name: rescue-pod-leaves-in-time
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
  - after: "5x node_monitor_grace_period"
    kind: stop_process
    process: kube_scheduler
    target: control_plane_0
    duration: "2.6x node_monitor_grace_period"
  - kind: disturb_calls
    process: checkpointer
    target: control_plane_0
    how: failing
    calls: "delete pods"
    duration: "4.6x node_monitor_grace_period"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [checkpoints_settled, nothing_left_behind]

deadline: "16x node_monitor_grace_period + 1m"
