# After a power cut that outlasts all certificates, the checkpointer's copy is killed just as it renews the API server's Secret. The pod beside it has only an
# expired certificate, and leaves the work to the restarted copy.
#
# yaml-language-server: $schema=../schema.json
name: checkpointer-killed-before-it-renews
behaviours: [B10, C14]
drivers: [sim]

topology:
  type: separated-planes
  etcd: 1
  control_plane: 1
  workers: 1
  hosting: self_hosted
  certificate_lifetime: "25m"
  authority_lifetime: "75m"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: power_off
    target: all_nodes
    duration: "80m"

mishaps:
  - process: checkpointer
    call: "PUT /api/v1/namespaces/kube-system/secrets/kube-apiserver"
    how: killed

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [nothing_left_behind]

deadline: "100m"
