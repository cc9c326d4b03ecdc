# The owner asks for an upgrade while a worker is off: it begins only when the worker is back. Then the owner cancels it, and everything goes
# back to the old release.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-cancelled
behaviours: [U2, U10]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  version_operator: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: power_off
    target: worker_0
    duration: "3x node_monitor_grace_period"
  - when: node_not_ready
    at: "4x healer_poll_interval + 5s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:api_server_replaced
    kind: upgrade_cluster
    target: all_nodes
    cancel: true

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
