# An upgrade is paused twice for longer than its deadline, once among the API servers and once as etcd's turn begins. The operator's clock jumps
# ahead during the proving time. Nothing is begun in a pause, the proving time is kept, and nothing is taken back.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-takes-its-time
behaviours: [U1, U9, U15]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1
  etcd_release: "3.5.4"

releases:
  - version: next_minor
    etcd: ["3.5.33"]

controllers:
  version_operator:
    progress_deadline: "30s"
    proving_time: "1m"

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
    to: next
  - when: version_operator:api_server_replaced
    kind: upgrade_cluster
    target: all_nodes
    paused: true
  - after: "80s"
    kind: upgrade_cluster
    target: all_nodes
    paused: false
  - when: version_operator:proving_started
    at: "5s"
    kind: process_clock_jump
    target: all_control_planes
    process: version_operator
    offset: "10m"
    duration: "10s"
  - when: version_operator:etcd_upgrade_started
    kind: upgrade_cluster
    target: all_nodes
    paused: true
  - after: "80s"
    kind: upgrade_cluster
    target: all_nodes
    paused: false

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
