# Automatic upgrades wait until a release has been on offer for long enough. The owner takes the upgrade back halfway, and the operator does not
# choose that release again.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-automatic-regretted
behaviours: [U10, U14]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

releases:
  - version: next_patch

controllers:
  version_operator: {}

steady_state:
  hold: "3x healer_poll_interval"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    automatic: true
    delay: "3m"
  - when: version_operator:api_server_replaced
    kind: upgrade_cluster
    target: all_nodes
    to: previous

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
