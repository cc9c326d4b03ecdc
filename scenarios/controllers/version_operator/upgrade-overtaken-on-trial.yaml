# A new minor version has been on trial for most of its proving time when its owner asks for a newer patch. That one gets a whole proving time of its
# own.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-overtaken-on-trial
behaviours: [U1, U10]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 0
  release: v1.32.13

releases:
  - version: v1.33.12
  - version: v1.33.13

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
    to: v1.33.12
    proving_time: "3m"
  - when: version_operator:proving_started
    at: "150s"
    kind: upgrade_cluster
    target: all_nodes
    to: v1.33.13

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "15m"
