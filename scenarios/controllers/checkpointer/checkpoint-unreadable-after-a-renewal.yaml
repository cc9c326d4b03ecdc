# The API server's checkpoint has followed new certificates. Later the checkpointer cannot read it for a while, and then the power fails. What it
# remembers meanwhile is the newest copy, whose files are still there.
#
# yaml-language-server: $schema=../schema.json
name: checkpoint-unreadable-after-a-renewal
behaviours: [B10, C11]
drivers: [sim]

topology:
  type: standalone
  etcd: 1
  control_plane: 1
  workers: 0
  hosting: self_hosted
  certificate_lifetime: "25m"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "19m15s"
    kind: power_off
    target: all_nodes
    duration: "15s"

mishaps:
  - process: checkpointer
    call: "READ /etc/kubernetes/inactive-manifests/kube-system-kube-apiserver-*"
    at: "19m"
    how: failing
    duration: "15s"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "25m"
