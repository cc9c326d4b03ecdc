# The first API server of a release never gets ready, and the kubelet of another control-plane node hangs. The silent node is no excuse for the release:
# it is given up in time.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-flawed-beside-hung-kubelet
behaviours: [U9, U10]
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
    progress_deadline: "2x node_monitor_grace_period"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: never_ready
  - when: version_operator:component_started:kube_apiserver
    kind: stop_process
    process: kubelet
    target: control_plane_2
    duration: "4x node_monitor_grace_period"

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  recovered_within: "5x node_monitor_grace_period"
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_taken_back, nothing_left_behind]

deadline: "15m"
