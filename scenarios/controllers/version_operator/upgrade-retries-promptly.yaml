# The machine provider refuses changes until the operator waits long between its tries. Later each change of a Node fails once. These are
# repeated at once: the long waits ended with the trouble that caused them.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-retries-promptly
behaviours: [U1]
drivers: [sim]
profile: kubernetes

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
    kind: machines_locked
    target: any_node
    duration: "9x healer_poll_interval"
  - after: "1s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:component_started:kube_scheduler
    kind: disturb_calls
    target: all_control_planes
    process: version_operator
    how: failing
    calls: "patch nodes"
    each_once: true
    duration: "15m"
    until_recovered: true

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  recovered_within: "4m"
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
