# The controller is killed at each of its writes while it rolls an upgrade back, and again while it begins an automatic one. Its successor
# completes each step, takes no half-written step for a request, and does not return to what was rolled back.
#
# yaml-language-server: $schema=../schema.json
name: catalog-killed-at-writes
behaviours: [P6, O1, U13, U14]
drivers: [sim, process]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0

releases:
  - version: next_patch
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
    kind: publish_template
    target: all_nodes
    release: release_0
  - after: "10ms"
    kind: change_template
    target: all_nodes
    release: release_0
  - when: recovered
    kind: kill_at_each_write
    target: all_control_planes
    process: catalog
    duration: "3x node_monitor_grace_period"
  - after: "10ms"
    kind: change_template
    target: all_nodes
    action: rollback
  - when: recovered
    kind: publish_template
    target: all_nodes
    release: release_1
  - when: recovered
    kind: kill_at_each_write
    target: all_control_planes
    process: catalog
    duration: "3x node_monitor_grace_period"
  - after: "10ms"
    kind: change_template
    target: all_nodes
    automatic: true

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_offers_exact, template_upgrades_allowed, template_upgrades_prompt, template_status_truthful, nothing_left_behind]

deadline: "30m"
