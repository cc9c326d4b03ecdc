# Versions are published that fit the cluster, and others that do not: each is offered within the poll interval, or listed with the reason.
# The offers follow when the cluster's manager changes and when a version is withdrawn. A request for a refused version begins nothing.
#
# yaml-language-server: $schema=../schema.json
name: catalog-offers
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
  catalog:
    poll_interval: "10x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: change_template
    target: all_nodes
    manager: v1.6.20
  - after: "10ms"
    kind: publish_template
    target: all_nodes
    release: release_0
    manager_min: v1.6.20
    manager_max: v1.6.20
  - after: "10ms"
    kind: publish_template
    target: all_nodes
    release: release_1
    manager_min: v1.6.21
  - after: "10ms"
    kind: publish_template
    target: all_nodes
    release: release_2
    upgrade_from: release_0
  - after: "10ms"
    kind: publish_template
    target: all_nodes
    release: release_3
    upgrade_from: previous
  - when: recovered
    kind: change_template
    target: all_nodes
    release: release_2
    manager: v1.6.21
  - after: "10ms"
    kind: publish_template
    target: all_nodes
    release: release_3
    withdrawn: true

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_offers_exact, template_upgrades_allowed, template_status_truthful, nothing_left_behind]

deadline: "30m"
