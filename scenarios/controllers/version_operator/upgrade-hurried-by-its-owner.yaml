# As soon as the API server runs the next minor version, the owner asks for the one after that. It is refused until the controller-manager and the
# scheduler have followed, since they would be too old for it. Then the cluster goes there.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-hurried-by-its-owner
behaviours: [U2, U3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 0
  release: v1.32.13

releases:
  - version: v1.33.13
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
    to: v1.33.13
    proving_time: "0s"
  - when: version_operator:component_started:kube_apiserver
    at: "0.5x healer_poll_interval"
    kind: upgrade_cluster
    target: all_nodes
    to: v1.34.13

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
