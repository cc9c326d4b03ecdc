# Like checkpoint-keeps-optional-data, but the checkpointer cannot read the copy just when the API denies the pod's Secrets. It does not make a new one
# without them.
#
# yaml-language-server: $schema=../schema.json
name: checkpoint-unreadable-for-a-while
behaviours: [C8, C11]
drivers: [sim]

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
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: bind_pod
    target: control_plane_0
    optional_mounts: true
  - after: "0.8x node_monitor_grace_period"
    kind: disturb_calls
    process: checkpointer
    target: control_plane_0
    how: failing
    calls: "get secrets, get configmaps"
    duration: "0.8x node_monitor_grace_period"
  - after: "1.4x node_monitor_grace_period"
    kind: mislead_checkpointer
    answers: nothing
    target: control_plane_0
    duration: "2x node_monitor_grace_period"

mishaps:
  - process: checkpointer
    call: "READ /etc/kubernetes/inactive-manifests/kube-system-guest-*"
    skip: 62
    how: failing
    duration: "0.4x node_monitor_grace_period"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "10x node_monitor_grace_period + 1m"
