# The controller's writes of its status fail when an upgrade is to begin, and their answers are lost when it is to be rolled back. No step
# is lost, taken twice, or reported before it is saved.
#
# yaml-language-server: $schema=../schema.json
name: catalog-status-writes-fail
behaviours: [P6, O1]
drivers: [sim, process]

topology:
  type: standalone
  etcd: 1
  control_plane: 1
  workers: 0

releases:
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
  - when: recovered
    kind: disturb_calls
    target: all_control_planes
    process: catalog
    how: failing
    calls: "update clustertemplates/status"
    duration: "2x node_monitor_grace_period"
  - after: "10ms"
    kind: change_template
    target: all_nodes
    release: release_0
  - when: recovered
    kind: disturb_calls
    target: all_control_planes
    process: catalog
    how: answer_lost
    calls: "update clustertemplates/status"
    duration: "2x node_monitor_grace_period"
  - after: "10ms"
    kind: change_template
    target: all_nodes
    action: rollback

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_offers_exact, template_upgrades_allowed, template_upgrades_prompt, template_status_truthful, nothing_left_behind]

deadline: "30m"
