# Three times during an upgrade more than its deadline seems to pass without progress: an API server ends late in the time of proving, the
# operator's clock jumps ahead, and the operator is frozen. None of this is the release's fault, and the upgrade completes.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-outlasts-deadlines
behaviours: [U1, U9]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

releases:
  - version: next_minor

controllers:
  version_operator:
    progress_deadline: "2m"
    proving_time: "4m"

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
  - when: version_operator:proving_started
    at: "3m"
    kind: kill_process
    target: control_plane_0
    process: kube_apiserver
  - when: version_operator:release_proven
    kind: process_clock_jump
    process: version_operator
    target: all_control_planes
    offset: "10m"
    duration: "15s"
  - when: version_operator:node_upgraded
    kind: stop_process
    target: all_control_planes
    process: version_operator
    duration: "3m"

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "40m"
