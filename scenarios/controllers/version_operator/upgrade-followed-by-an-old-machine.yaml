# After an upgrade a worker is installed anew, with the release that it had before. The operator notices, and upgrades it again.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-followed-by-an-old-machine
behaviours: [U1, U3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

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
    to: next
  - when: version_operator:upgrade_completed
    at: "10s"
    kind: reinstall_machine
    target: worker_0

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
