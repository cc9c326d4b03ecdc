# The owner cancels an upgrade when all API servers run the new release, and the version operator cannot ask them for their versions, although they
# serve everybody else. It does not take them for broken, and exchanges one at a time.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-cancelled-out-of-sight
behaviours: [U2, U10]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 3
  workers: 0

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
  - when: version_operator:component_started:kube_controller_manager
    kind: upgrade_cluster
    target: all_nodes
    cancel: true

mishaps:
  - process: version_operator
    call: "GET /version"
    at: "60s"
    how: failing
    duration: "30s"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
