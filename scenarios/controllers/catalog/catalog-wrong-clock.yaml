# The controller's clock is an hour behind while the window opens, so it waits. When the clock is right again, the upgrade begins.
#
# yaml-language-server: $schema=../schema.json
name: catalog-wrong-clock
behaviours: [U14]
drivers: [sim]   # only there can one program have a clock of its own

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
  - after: "10ms"
    kind: process_clock_jump
    target: all_control_planes
    process: catalog
    offset: "1h"
    behind: true
    duration: "3x node_monitor_grace_period"
  - after: "10ms"
    kind: change_template
    target: all_nodes
    automatic: true
    window_in: "0s"
    window_lasts: "30m"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_offers_exact, template_upgrades_allowed, template_upgrades_prompt, template_status_truthful, nothing_left_behind]

deadline: "30m"
