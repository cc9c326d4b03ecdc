# An owner scales the scheduler to zero, and no checkpointer makes a pod in its place. Scaled up again, it needs such a pod, since nothing
# else could schedule its own. That pod goes when the owner scales to zero once more.
#
# yaml-language-server: $schema=../schema.json
name: scheduler-scaled-to-zero
behaviours: [R8]

topology:
  type: standalone
  etcd: 1
  control_plane: 1
  workers: 0
  hosting: self_hosted

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: no_scheduler
    target: all_control_planes
    duration: "5x node_monitor_grace_period"
  - when: checkpointer:rescued
    at: "0.2x node_monitor_grace_period"
    optional: true   # a rescue that comes too soon is judged all the same
    kind: no_scheduler
    target: all_control_planes
    duration: "7x node_monitor_grace_period"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [checkpoints_settled, nothing_left_behind]

deadline: "30m"
