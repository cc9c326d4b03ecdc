# An owner asks for a release that skips a minor version and withdraws that, once at rest and once in the middle of an upgrade. Then the
# upgrade is cancelled, withdrawn, and asked for again. No refusal or failure outlives its wish, and the last wish is granted.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-second-thoughts
behaviours: [U2, U10]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1
  release: v1.32.13

releases:
  - version: v1.32.14
  - version: v1.34.13

controllers:
  version_operator: {}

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
    to: v1.34.13
  - when: recovered
    kind: upgrade_cluster
    target: all_nodes
    to: previous
  - when: recovered
    kind: upgrade_cluster
    target: all_nodes
    to: v1.34.13
  - when: recovered
    kind: upgrade_cluster
    target: all_nodes
    to: v1.32.14
  - when: version_operator:upgrade_started
    kind: upgrade_cluster
    target: all_nodes
    to: v1.34.13
  - when: version_operator:upgrade_refused
    kind: upgrade_cluster
    target: all_nodes
    to: v1.32.14
  - when: version_operator:api_server_replaced
    kind: upgrade_cluster
    target: all_nodes
    cancel: true
  - when: recovered
    kind: upgrade_cluster
    target: all_nodes
    to: previous
    cancel: false
  - when: recovered
    kind: upgrade_cluster
    target: all_nodes
    to: v1.32.14

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
