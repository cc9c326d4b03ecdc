# An upgrade begins while the machine provider lists no machines. Every kubelet is upgraded all the same.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-machines-unlisted
behaviours: [U2, U3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 0

controllers:
  version_operator: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: machines_unlisted
    target: any_node
    duration: "10s"
  - after: "1s"
    kind: upgrade_cluster
    target: all_nodes
    to: next

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
