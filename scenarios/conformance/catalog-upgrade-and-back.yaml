# The administrator takes an offer and rolls it back, takes it again and finishes it. After that a rollback finds nothing to do. A version
# whose release the cluster cannot get, and one that skips a minor version, are never offered.
#
# yaml-language-server: $schema=../schema.json
name: catalog-upgrade-and-back
behaviours: [P6, U13]
drivers: [sim, process]

topology:
  type: standalone
  etcd: 1
  control_plane: 1
  workers: 0

releases:
  - version: next_patch
  - version: v1.39.0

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
    kind: publish_template
    target: all_nodes
    release: release_1
  - after: "10ms"
    kind: publish_template
    target: all_nodes
    release: v1.32.99
  - after: "10ms"
    kind: change_template
    target: all_nodes
    release: release_0
  - when: recovered
    kind: change_template
    target: all_nodes
    action: rollback
  - when: recovered
    kind: change_template
    target: all_nodes
    release: release_0
  - when: recovered
    kind: change_template
    target: all_nodes
    action: finish
  - when: recovered
    kind: change_template
    target: all_nodes
    action: rollback

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_offers_exact, template_upgrades_allowed, template_upgrades_prompt, template_status_truthful, nothing_left_behind]

deadline: "30m"
