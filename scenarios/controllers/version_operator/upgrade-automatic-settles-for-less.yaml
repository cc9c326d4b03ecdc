# Automatic upgrades choose the two newest releases, which fail and are taken back, and then the one before them. The operator still remembers both
# failures afterwards.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-automatic-settles-for-less
behaviours: [U10, U14]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 0
  release: v1.32.11

releases:
  - version: v1.32.12
  - version: v1.32.13
    flaw: never_ready
  - version: v1.32.14
    flaw: never_ready

controllers:
  version_operator:
    progress_deadline: "2m"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    automatic: true
    delay: "1s"
  - when: version_operator:upgrade_completed
    at: "1m"
    kind: upgrade_cluster
    target: all_nodes
    automatic: false

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "15m"
