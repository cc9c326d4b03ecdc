# While the version operator waits for a slow kubelet to start a new controller-manager, all its calls fail for longer than its deadline, and it
# keeps the lead. Time in which it could not look does not count against the release, and the upgrade completes.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-operator-blind
behaviours: [U1, U9]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

controllers:
  version_operator:
    progress_deadline: "24s"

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
    at: "7s"
    kind: stop_process
    target: control_plane_0
    process: kubelet
    duration: "37s"
  - when: version_operator:component_started:kube_controller_manager
    at: "3s"
    kind: disturb_calls
    target: all_control_planes
    process: version_operator
    how: failing
    spare_leases: true
    duration: "25s"

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
