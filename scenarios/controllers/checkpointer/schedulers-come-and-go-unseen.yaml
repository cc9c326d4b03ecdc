# The scheduler hangs, comes back and hangs again while the checkpointer cannot read its Deployment, and later while it cannot list pods. What it could
# not see is no absence: no rescue pod is made.
#
# yaml-language-server: $schema=../schema.json
name: schedulers-come-and-go-unseen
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
    duration: "1.4x node_monitor_grace_period"
  - after: "1.2x node_monitor_grace_period"
    kind: disturb_calls
    process: checkpointer
    target: control_plane_0
    how: failing
    calls: "get deployments"
    duration: "1.6x node_monitor_grace_period"
  - after: "0.4x node_monitor_grace_period"
    kind: stop_process
    process: kube_scheduler
    target: control_plane_0
    duration: "1.6x node_monitor_grace_period"
  - after: "2x node_monitor_grace_period"
    kind: stop_process
    process: kube_scheduler
    target: control_plane_0
    duration: "1.4x node_monitor_grace_period"
  - after: "1.2x node_monitor_grace_period"
    kind: disturb_calls
    process: checkpointer
    target: control_plane_0
    how: failing
    calls: "list pods"
    duration: "1.6x node_monitor_grace_period"
  - after: "0.4x node_monitor_grace_period"
    kind: stop_process
    process: kube_scheduler
    target: control_plane_0
    duration: "1.6x node_monitor_grace_period"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [checkpoints_settled, nothing_left_behind]

deadline: "12x node_monitor_grace_period + 1m"
