# While the cluster's own etcd follows an upgrade, the version operator cannot ask its members for longer than its deadline, although the API works. It
# takes nothing back.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-of-etcd-out-of-sight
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
  version_operator:
    progress_deadline: "40s"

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

mishaps:
  - process: version_operator
    call: "POST /v3/maintenance/status"
    skip: 310
    how: failing
    duration: "1m"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
