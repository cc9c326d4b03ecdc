# A controller-manager of the old release ends again and again while it waits for its exchange. Then the operator hangs and is killed, and its successor
# finds that the last progress is older than the deadline. The new release is blamed for neither.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-after-many-restarts
behaviours: [U1, U3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 0
  restart_wait_max: "2s"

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
    at: "0.5x healer_poll_interval"
    kind: machines_locked
    target: any_node
    duration: "60s"
  - when: version_operator:component_started:kube_controller_manager
    kind: kill_process
    target: control_plane_0
    process: kube_controller_manager
    duration: "45s"
  - after: "40s"
    kind: stop_process
    target: control_plane_0
    process: version_operator
    duration: "50s"
  - after: "45s"
    kind: kill_process
    target: control_plane_0
    process: version_operator

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "15m"
