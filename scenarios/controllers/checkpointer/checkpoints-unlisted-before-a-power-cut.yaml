# The checkpointer cannot list its inactive manifests for a moment, and then the power fails. It has not taken their Secrets for garbage, and the
# control plane comes back.
#
# yaml-language-server: $schema=../schema.json
name: checkpoints-unlisted-before-a-power-cut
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
  - at: "20s"
    kind: power_off
    target: all_nodes
    duration: "15s"

mishaps:
  - process: checkpointer
    call: "READ /etc/kubernetes/inactive-manifests/"
    at: "8s"
    how: failing
    duration: "12s"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [checkpoints_follow, checkpoints_settled, nothing_left_behind]

deadline: "10m"
