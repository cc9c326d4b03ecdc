# Three times an owner asks for an upgrade that must not begin, and withdraws the wish: while nobody can tell who uses removed APIs, while an API server is
# dead although its pod is called Ready, and while `cancel` is set. Nothing has to be taken back. Then the operator chooses the newest release that is allowed.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-withdrawn-in-time
behaviours: [U2, U14]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 2
  workers: 0
  release: v1.31.14

releases:
  - version: v1.32.13
  - version: v1.34.13

controllers:
  version_operator: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: disturb_calls
    target: all_control_planes
    process: version_operator
    how: failing
    calls: "list flowschemas"
    duration: "1x healer_poll_interval"
  - after: "1s"
    kind: upgrade_cluster
    target: all_nodes
    to: v1.32.13
  - after: "0.5x healer_poll_interval"
    kind: upgrade_cluster
    target: all_nodes
    to: previous
  - after: "1x healer_poll_interval"
    kind: stop_process   # so that it neither tells of the API server's end nor starts it again
    target: control_plane_1
    process: kubelet
    duration: "0.5x node_monitor_grace_period"
  - kind: kill_process
    target: control_plane_1
    process: kube_apiserver
  - after: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: v1.32.13
  - after: "1.5x healer_poll_interval"
    kind: upgrade_cluster
    target: all_nodes
    to: previous
  - when: recovered
    at: "2x healer_poll_interval"
    kind: upgrade_cluster
    target: all_nodes
    to: v1.32.13
    cancel: true
  - after: "1x healer_poll_interval"
    kind: upgrade_cluster
    target: all_nodes
    to: previous
    cancel: false
  - after: "2s"
    kind: upgrade_cluster
    target: all_nodes
    automatic: true
    delay: "1s"

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "15m"
