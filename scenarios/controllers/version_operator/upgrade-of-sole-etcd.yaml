# The cluster's own etcd has a single member, which follows an upgrade after a backup. The API is away meanwhile, and nothing is taken back.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-of-sole-etcd
behaviours: [U1, U15]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 0
  etcd_release: "3.5.4"

releases:
  - version: next_patch
    etcd: ["3.5.33"]

controllers:
  version_operator: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all
  etcd_healthy: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: next

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
