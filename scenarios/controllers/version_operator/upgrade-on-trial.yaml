# The cluster tries a minor version that stores objects in a way that no older one can read: as long as it behaves like the previous
# version, its owner can go back, and does.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-on-trial
behaviours: [U1, U3, U10]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1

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
  - when: version_operator:proving_started
    kind: upgrade_cluster
    target: all_nodes
    to: previous

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

probes:
  - name: api
    kind: api_write
    interval: "1s"
    timeout: "1s"

expect:
  guarantees:
    - releases_in_order
    - release_status_truthful
    - upgrades_whole
    - only_differences_exchanged
    - api_served_through_upgrades
    - no_acknowledged_write_lost
    - nothing_left_behind

deadline: "30m"
