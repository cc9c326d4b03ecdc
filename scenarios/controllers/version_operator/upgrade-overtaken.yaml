# Halfway through an upgrade its owner wants a still newer release, the machine provider refuses changes for a while, and later a worker is destroyed
# that has not got the release yet. The upgrade changes its goal, asks the provider less and less often, and brings the new worker up to date, too.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-overtaken
behaviours: [U1, U9]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3
  release: v1.32.13

releases:
  - version: v1.32.14
  - version: v1.32.15

controllers:
  version_operator: {}
  node_healer: {}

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
    to: v1.32.14
  - when: version_operator:api_server_replaced
    kind: upgrade_cluster
    target: all_nodes
    to: v1.32.15
  - after: "1s"
    kind: machines_locked
    target: any_node
    duration: "9x healer_poll_interval"
  - when: version_operator:node_upgraded
    kind: destroy_machine
    target: worker_2

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "40m"
