# A forced upgrade has changed the storage format when its only new API server hangs. The operator stops and does not go back, nor does
# it when its owner has it try again too early. Once that server is back and the owner asks again, the upgrade completes.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-forced-past-format
behaviours: [U10, U13]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 3
  workers: 0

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
  - when: version_operator:component_started:kube_apiserver
    at: "0.5x healer_poll_interval"
    kind: machines_locked   # so that no second API server gets the release
    target: any_node
    duration: "30s"
  - when: version_operator:api_server_replaced
    kind: stop_process
    target: control_plane_0
    process: kube_apiserver
    duration: "2m30s"
  - when: version_operator:upgrade_failed
    kind: upgrade_cluster
    target: all_nodes
    delay: "1h"          # with `force`, any change of the spec asks anew
  - after: "3m"
    kind: upgrade_cluster
    target: all_nodes
    delay: "2h"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "15m"
