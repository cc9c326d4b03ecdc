# API servers begin to deny all objects while the checkpointer is renewing a checkpoint, and its question whether they still know the pod fails. It
# keeps the optional Secret and ConfigMap.
#
# yaml-language-server: $schema=../schema.json
name: checkpoint-keeps-optional-data-unconfirmed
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
  - after: "2x node_monitor_grace_period"
    kind: mislead_checkpointer
    answers: nothing
    target: control_plane_0
    duration: "2x node_monitor_grace_period"

mishaps:
  - process: checkpointer
    call: "GET /api/v1/namespaces/kube-system/secrets/guest"
    at: "1x node_monitor_grace_period"
    how: frozen
    duration: "1x node_monitor_grace_period"
  - process: checkpointer
    call: "GET /api/v1/namespaces/kube-system/pods/guest-*"
    how: failing

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "10x node_monitor_grace_period + 1m"
