# An upgrade is cancelled while its first batch starts. The batch is taken back without stopping any further pod. Then the upgrade is made after all.
#
# yaml-language-server: $schema=../schema.json
name: template-cancelled
behaviours: [U12, U13]
drivers: [sim, process]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

controllers:
  version_operator: {}
  catalog:
    from_template: |
      web:
        image: skidpad/workload:1
        command: [--port=8080]
        scale: 4
        health_check: {port: 8080, request_line: GET /healthz HTTP/1.0}
    to_template: |
      web:
        image: skidpad/workload:1
        command: [--start-delay=12s]
        scale: 4
        health_check: {port: 8080, request_line: GET /healthz HTTP/1.0}
        upgrade_strategy: {batch_size: 2}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: change_template
    target: control_plane_0
    template: next
  - when: catalog:batch_started
    at: "5s"
    kind: change_template
    target: control_plane_0
    action: cancel
  - when: recovered
    kind: change_template
    target: control_plane_0
    template: next

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_taken_whole, template_batches_gated, nothing_left_behind]

deadline: "1h"
