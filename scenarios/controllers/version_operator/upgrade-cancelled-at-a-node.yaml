# An upgrade is cancelled while the only control-plane node is cordoned for its new kubelet. The way back begins with the version operator,
# whose pods can run nowhere else: the node is opened first.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-cancelled-at-a-node
behaviours: [U10]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1
  release: v1.32.13

releases:
  - version: v1.32.14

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
    to: v1.32.14
  - when: version_operator:node_drained
    kind: upgrade_cluster
    target: all_nodes
    cancel: true

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_taken_back, nothing_left_behind]

deadline: "30m"
