# An API server has restarted many times before an upgrade begins. The new release is not blamed for that.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-after-many-restarts
behaviours: [U1, U3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 2
  workers: 0
  hosting: self_hosted
  restart_wait_max: "1s"

controllers:
  version_operator: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: kill_process
    target: control_plane_0
    process: kube_apiserver
    duration: "20s"
  - when: recovered
    at: "1x node_monitor_grace_period"
    kind: upgrade_cluster
    target: all_nodes
    to: next

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
