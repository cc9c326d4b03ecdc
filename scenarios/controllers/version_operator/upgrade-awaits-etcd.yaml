# An upgrade is requested while a member of the cluster's own etcd is down. It begins only when all members are back. Later a member hangs
# just before etcd's own turn, and no other member is taken away meanwhile.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-awaits-etcd
behaviours: [U1, U15]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0
  etcd_release: "3.5.4"

releases:
  - version: next_patch
    etcd: ["3.5.33"]

controllers:
  version_operator: {}

steady_state:
  hold: "15s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all
  etcd_healthy: all

faults:
  - at: "2s"
    kind: kill_process
    target: etcd_follower
    process: etcd
    duration: "1m"
  - after: "45s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:component_started:kube_proxy
    kind: stop_process
    target: etcd_follower
    process: etcd
    duration: "1m"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, never_below_quorum, nothing_left_behind]

deadline: "30m"
