# The checkpointer is withdrawn from a node, and its disk reports an error halfway through the removal of a copy. That copy's Secrets go all the same.
#
# yaml-language-server: $schema=../schema.json
name: checkpointer-leaves-a-failing-disk
behaviours: [C9]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 2
  workers: 0
  hosting: self_hosted

steady_state:
  hold: "5s"
  within: "6m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: mark_node
    target: control_plane_1
    mark: unprotect
    duration: "6x node_monitor_grace_period"

mishaps:
  - process: checkpointer
    call: "REMOVE /etc/kubernetes/inactive-manifests/kube-system-kube-apiserver-*"
    how: answer_lost

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]
  objects: [Node]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "15m"
