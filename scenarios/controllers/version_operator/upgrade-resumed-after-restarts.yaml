# The API servers of a new release keep ending for a while, and the upgrade halts. When they have long been well and the owner asks again,
# their old restarts are not held against the release.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-resumed-after-restarts
behaviours: [U10, U13]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 3
  workers: 0
  restart_wait_max: "5s"

releases:
  - version: next_minor
    flaw: newer_storage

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
    kind: upgrade_cluster
    target: all_nodes
    to: newer_storage
    proving_time: "0s"   # otherwise it could go back whatever it has stored
    force: true
  - when: version_operator:api_server_replaced
    kind: kill_process
    target: control_plane_0
    process: kube_apiserver
    duration: "2m"
  - kind: kill_process
    target: control_plane_1
    process: kube_apiserver
    duration: "2m"
  - when: version_operator:upgrade_failed
    kind: upgrade_cluster
    target: all_nodes
    delay: "1h"          # with `force`, any change of the spec asks anew
  - after: "2m30s"
    kind: upgrade_cluster
    target: all_nodes
    delay: "2h"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "15m"
