# A bad release is asked for while the operator cannot write its status. Nothing is exchanged before the upgrade is on record, so it can be taken
# back. Then its owner insists with `force`: the release is tried once more, taken back again, and left alone.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-flawed-tried-twice
behaviours: [U9, U10, U11]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 3
  workers: 0

releases:
  - version: next_patch
    flaw: never_ready

controllers:
  version_operator:
    progress_deadline: "40s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: disturb_calls
    target: all_control_planes
    process: version_operator
    how: failing
    calls: "update clusterversions/status"
    duration: "6x healer_poll_interval + 20s"
  - after: "1s"
    kind: upgrade_cluster
    target: all_nodes
    to: never_ready
  - when: version_operator:rollback_completed
    at: "2x healer_poll_interval"
    kind: upgrade_cluster
    target: all_nodes
    force: true

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_taken_back, nothing_left_behind]

deadline: "15m"
