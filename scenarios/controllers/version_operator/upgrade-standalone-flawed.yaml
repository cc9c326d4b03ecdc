# The only API server of a cluster is exchanged for one that no kubelet starts. Its checkpoint keeps serving for longer than the checkpointer's grace
# period, so that the release can be rolled back.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-standalone-flawed
behaviours: [U9, U10]
drivers: [sim]

topology:
  type: standalone
  etcd: 1
  control_plane: 1
  workers: 0
  hosting: self_hosted

releases:
  - version: next_patch
    flaw: wrong_checksum

controllers:
  version_operator: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: wrong_checksum

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
