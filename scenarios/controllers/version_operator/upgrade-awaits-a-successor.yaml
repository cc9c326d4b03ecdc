# The controller-managers hang when the first API server's pod is deleted, so it has no successor for a while: the second one stays. Then the upgrade
# is paused for longer than its deadline, with all progress on record. That time does not count against the release.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-awaits-a-successor
behaviours: [U1, U3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 2
  workers: 0
  hosting: self_hosted

controllers:
  version_operator:
    progress_deadline: "1m"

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
  - when: version_operator:component_started:kube_apiserver
    at: "1s"
    kind: stop_process
    target: all_control_planes
    process: kube_controller_manager
    duration: "0.5x leader_lease_duration + 2s"
  - when: version_operator:api_server_replaced
    kind: upgrade_cluster
    target: all_nodes
    paused: true
  - when: version_operator:upgrade_paused
    at: "70s"
    kind: upgrade_cluster
    target: all_nodes
    paused: false

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "15m"
