# Halfway through an upgrade, when the first API server already stores data that the previous release cannot read, the owner asks to go
# back. The upgrade pauses and says that a person has to decide; when the owner chooses the new release after all, it continues.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-regretted
behaviours: [U10, U11, U13]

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
    proving_time: "0s"  # otherwise it could go back whatever it has stored
  - when: version_operator:api_server_replaced
    kind: upgrade_cluster
    target: all_nodes
    to: previous
  - when: version_operator:upgrade_failed
    kind: upgrade_cluster
    target: all_nodes
    to: newer_storage

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, only_differences_exchanged, no_acknowledged_write_lost, nothing_left_behind]

deadline: "30m"
