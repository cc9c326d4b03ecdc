# The kubelet of a control-plane node hangs as the operator's own pods are exchanged, and the node is called lost. The upgrade waits for that node, since the
# release serves elsewhere.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-beside-hung-kubelet
behaviours: [U1, U9]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 3
  workers: 0

controllers:
  version_operator:
    progress_deadline: "2m"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: stop_process
    target: control_plane_1
    process: kubelet
    duration: "3m"
  - kind: upgrade_cluster
    target: all_nodes
    to: next

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "15m"
