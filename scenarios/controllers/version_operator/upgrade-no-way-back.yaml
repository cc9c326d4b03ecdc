# A new release stores objects in a way that the previous one cannot read. The owner asks to go back all the same: the request is refused
# with the reason, and the cluster stays whole on the new release.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-no-way-back
behaviours: [U2, U10]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1
  hosting: self_hosted

releases:
  - version: next_minor
    flaw: newer_storage

controllers:
  version_operator: {}

workload:
  traffic:
    - kind: api
      clients: 2
      keys: 4
      every: "500ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: newer_storage
  - when: version_operator:upgrade_completed
    kind: upgrade_cluster
    target: all_nodes
    to: previous

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, only_differences_exchanged, no_acknowledged_write_lost, nothing_left_behind]

deadline: "30m"
