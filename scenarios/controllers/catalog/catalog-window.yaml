# Automatic upgrades wait for their maintenance window, begin when it opens, and go to the newest offer. A version that is published after
# the window has closed waits for the next one, which may reach over midnight.
#
# yaml-language-server: $schema=../schema.json
name: catalog-window
behaviours: [P6, U14]
drivers: [sim, process]

topology:
  type: standalone
  etcd: 1
  control_plane: 1
  workers: 0

releases:
  - version: next_patch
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
    kind: change_template
    target: all_nodes
    automatic: true
    window_in: "12h"
    window_lasts: "4h"
  - after: "10ms"
    kind: publish_template
    target: all_nodes
    release: release_0
  - after: "10ms"
    kind: publish_template
    target: all_nodes
    release: release_1
  - when: recovered
    kind: change_template
    target: all_nodes
    window_in: "4x healer_poll_interval"
    window_lasts: "1m"
  - when: recovered
    at: "1m"
    kind: publish_template
    target: all_nodes
    release: release_2
  # It has been open for an hour. Simulated runs begin at midnight.
  - when: recovered
    kind: change_template
    target: all_nodes
    window_in: "23h"
    window_lasts: "2h"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_offers_exact, template_upgrades_allowed, template_upgrades_prompt, template_status_truthful, nothing_left_behind]

deadline: "30m"
