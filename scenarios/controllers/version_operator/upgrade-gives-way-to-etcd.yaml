# No upgrade begins while etcd can spare no member, even if the members' pods cannot be listed, nor while etcd is on its own way: both wishes are withdrawn,
# and nothing has to be taken back. The upgrade in between does not wait for an old pod of the operator that a hung kubelet keeps from ending.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-gives-way-to-etcd
behaviours: [U1, U2, U15]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 4   # so that both new pods of the operator have room
  workers: 0
  release: v1.32.13
  etcd_release: "3.5.4"
  restart_wait_max: "5s"

releases:
  - version: v1.32.14
    etcd: ["3.5.33"]
  - version: v1.32.15

controllers:
  version_operator:
    progress_deadline: "25s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all
  etcd_healthy: all

faults:
  - at: "2s"
    kind: kill_process
    target: etcd_follower
    process: etcd
    duration: "25s"
  - after: "2s"
    kind: disturb_calls
    target: all_control_planes
    process: version_operator
    how: failing
    calls: "list pods"
    each_once: true
    duration: "20s"
  - kind: upgrade_cluster
    target: all_nodes
    to: v1.32.14
  - after: "20s"
    kind: upgrade_cluster
    target: all_nodes
    to: previous
  - after: "20s"
    kind: stop_process
    target: version_operator_leader
    process: kubelet
    duration: "38s"   # too short for the node to be called lost
  - kind: upgrade_cluster
    target: all_nodes
    to: v1.32.14
  - when: version_operator:upgrade_started
    kind: upgrade_cluster
    target: all_nodes
    paused: true      # the API server of that node would have to wait, too
  - after: "40s"
    kind: upgrade_cluster
    target: all_nodes
    paused: false
  - when: version_operator:etcd_upgrade_started
    kind: machines_locked
    target: any_node
    duration: "5s"
  - kind: upgrade_cluster
    target: all_nodes
    to: v1.32.15
  - after: "4s"
    kind: upgrade_cluster
    target: all_nodes
    to: v1.32.14

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "15m"
