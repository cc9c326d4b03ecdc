# A version that is taken automatically fails and is rolled back. It stays on offer and is not tried again, not even by a new leader that
# cannot read the catalog at first. The good version after it is installed.
#
# yaml-language-server: $schema=../schema.json
name: catalog-failed-version
behaviours: [P6, U10, U14]
drivers: [sim, process]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0

releases:
  - version: next_patch
    flaw: ends_at_start
  - version: next_patch

controllers:
  version_operator: {}
  catalog: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: change_template
    target: all_nodes
    automatic: true
  - after: "10ms"
    kind: publish_template
    target: all_nodes
    release: release_0
  - when: recovered
    kind: disturb_calls
    target: all_control_planes
    process: catalog
    how: failing
    calls: "list catalogs"
    duration: "2x node_monitor_grace_period"
  - after: "10ms"
    kind: kill_process
    target: catalog_leader
    process: catalog
  - when: recovered
    kind: publish_template
    target: all_nodes
    release: release_1

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_offers_exact, template_upgrades_allowed, template_upgrades_prompt, template_status_truthful, nothing_left_behind]

deadline: "30m"
