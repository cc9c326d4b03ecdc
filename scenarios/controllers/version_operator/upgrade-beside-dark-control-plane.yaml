# A control-plane node is off for longer than the operator waits for progress, just when the API servers are exchanged. That is not the
# release's fault: its API server gets time to come up when the node is back.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-beside-dark-control-plane
behaviours: [U1, U9]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 3
  workers: 1

controllers:
  version_operator:
    progress_deadline: "1m"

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
    kind: power_off
    target: control_plane_2
    duration: "3m"

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
