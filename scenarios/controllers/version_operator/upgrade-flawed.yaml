# The API server of a release is not the program that was published: no kubelet starts it, the release is rolled back, and the good one that
# follows is kept.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-flawed
behaviours: [U9, U10, U11, U19]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1
  hosting: self_hosted

releases:
  - version: next_patch
    flaw: wrong_checksum
  - version: next_patch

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
    to: wrong_checksum
  - when: version_operator:rollback_completed
    kind: upgrade_cluster
    target: all_nodes
    to: next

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

deadline: "1h"
