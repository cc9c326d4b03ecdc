# An API server hangs when an upgrade begins, and its pod is still called Ready. No sound one is taken away meanwhile.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-beside-frozen-server
behaviours: [U1, U3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 3
  workers: 0

controllers:
  version_operator: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: stop_process
    target: control_plane_2
    process: kube_apiserver
    duration: "25s"
  - after: "10ms"
    kind: upgrade_cluster
    target: all_nodes
    to: next

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
