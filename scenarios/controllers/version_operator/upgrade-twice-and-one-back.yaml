# After two upgrades, the second to the next minor version, the owner wants to go back to the previous release. That is allowed, though an older one has
# run too.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-twice-and-one-back
behaviours: [U1, U10]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 0
  release: v1.32.13

releases:
  - version: v1.32.14
  - version: v1.33.13

controllers:
  version_operator:
    proving_time: "0s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: v1.32.14
  - when: recovered
    kind: upgrade_cluster
    target: all_nodes
    to: v1.33.13
  - when: recovered
    kind: upgrade_cluster
    target: all_nodes
    to: v1.32.14

blast_radius:
  nodes: 1
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
