# The worker whose kubelet is being exchanged falls silent for longer than the operator waits for progress, although its machine runs. A
# kubelet that does not start would look the same, so the upgrade is taken back.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-worker-silent-in-work
behaviours: [U1]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  version_operator:
    progress_deadline: "2m"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:node_upgraded
    at: "4s"
    kind: partition
    target: worker_0
    duration: "4m"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_taken_back, nothing_left_behind]

deadline: "30m"
