# A pod leaves and returns within the checkpointer's grace period. Later it dies while its kubelet hangs. The checkpointer has noticed that the pod
# is wanted again, and activates its checkpoint.
#
# yaml-language-server: $schema=../schema.json
name: checkpoint-parent-back-and-dead
behaviours: [C1, C4, C7]
drivers: [sim]

topology:
  type: standalone
  etcd: 1
  control_plane: 1
  workers: 0
  hosting: self_hosted

workload:
  deployments:
    - name: web
      image: echo
      replicas: 1

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: bind_pod
    target: control_plane_0
    duration: "0.5x node_monitor_grace_period"
  - after: "0.9x node_monitor_grace_period"
    kind: bind_pod
    target: control_plane_0
    duration: "2x node_monitor_grace_period"
  - after: "0.4x node_monitor_grace_period"
    kind: stop_process
    process: kubelet
    target: control_plane_0
    duration: "0.6x node_monitor_grace_period"
  - kind: kill_process
    process: workload
    target: control_plane_0

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, nothing_left_behind]

deadline: "400s"
