# Its owner pauses an upgrade while the new minor version still behaves like the previous one. The proving time passes, and the step from
# which there is no way back waits for the end of the pause.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-paused-on-trial
behaviours: [U1, U10]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 0

releases:
  - version: next_minor

controllers:
  version_operator: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all
  etcd_healthy: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
    proving_time: "30s"
  - when: version_operator:proving_started
    kind: upgrade_cluster
    target: all_nodes
    paused: true
  - after: "90s"
    kind: upgrade_cluster
    target: all_nodes
    paused: false

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
