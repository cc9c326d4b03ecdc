# An owner takes an upgrade back, and wants the release after all before everything is back: it has not failed, so it is begun again. When he takes it
# back once more, the machine provider refuses changes for longer than the operator waits for progress. The operator keeps trying.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-wanted-after-all
behaviours: [U10, U11]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 0
  restart_wait_max: "2s"

controllers:
  version_operator:
    progress_deadline: "30s"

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
  - when: version_operator:upgrade_started
    at: "0.5x healer_poll_interval"
    kind: upgrade_cluster
    target: all_nodes
    to: previous
  - when: version_operator:rollback_started
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:upgrade_started
    kind: upgrade_cluster
    target: all_nodes
    paused: false   # changes nothing: the next fault waits for the second upgrade's API server
  - when: version_operator:api_server_replaced
    kind: machines_locked
    target: any_node
    duration: "1m"
  - kind: upgrade_cluster
    target: all_nodes
    to: previous

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_taken_back, nothing_left_behind]

deadline: "10m"
