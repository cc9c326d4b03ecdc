# Invalid templates are published to a cluster that upgrades automatically. Each is refused with the name of the field, and nothing is
# installed until the publisher has corrected one.
#
# yaml-language-server: $schema=../schema.json
name: catalog-invalid-templates
behaviours: [P5, P6]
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
    defect: unknown_key
  - after: "10ms"
    kind: publish_template
    target: all_nodes
    release: release_1
    defect: unknown_type
  - after: "10ms"
    kind: publish_template
    target: all_nodes
    release: release_2
    defect: enum_without_options
  - after: "10ms"
    kind: publish_template
    target: all_nodes
    release: release_3
    defect: limit_not_a_number
  - when: recovered
    kind: publish_template
    target: all_nodes
    release: release_1

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_offers_exact, template_upgrades_allowed, template_upgrades_prompt, template_status_truthful, nothing_left_behind]

deadline: "30m"
