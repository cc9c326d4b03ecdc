# An upgrade is paused while the first node gets its new kubelet. No further node is begun until it is resumed.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-paused-between-nodes
behaviours: [U1, U3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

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
  - when: version_operator:node_drained
    kind: upgrade_cluster
    target: all_nodes
    paused: true
  - after: "3x node_monitor_grace_period"
    kind: upgrade_cluster
    target: all_nodes
    paused: false

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
