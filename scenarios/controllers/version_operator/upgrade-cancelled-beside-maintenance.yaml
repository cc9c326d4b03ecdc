# The owner closes a worker that has its new kubelet already, and cancels the upgrade while the next one is in work and the operator cannot read
# which releases are offered. Everything goes back as soon as it can, and the owner's cordon stays.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-cancelled-beside-maintenance
behaviours: [U10, N8]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

releases:
  - version: next_patch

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
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:node_upgraded   # the control plane's
    kind: upgrade_cluster
    target: all_nodes
    paused: false                          # changes nothing: the next fault waits for the first worker
  - when: version_operator:node_upgraded
    at: "0.3x healer_poll_interval"
    kind: drain_node
    target: worker_0
    duration: "15m"
    until_recovered: true
  - kind: disturb_calls
    target: all_control_planes
    process: version_operator
    how: failing
    calls: "list configmaps"
    duration: "2x healer_poll_interval + 5s"
  - after: "1s"
    kind: upgrade_cluster
    target: all_nodes
    cancel: true

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]
  objects: [Pod]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_taken_back, nothing_left_behind]

deadline: "30m"
