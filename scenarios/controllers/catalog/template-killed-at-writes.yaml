# The catalog controller is killed at each of its writes during an upgrade to a template, and again during the rollback. Its successors go on with the
# same batch.
#
# yaml-language-server: $schema=../schema.json
name: template-killed-at-writes
behaviours: [O1, U12]
drivers: [sim, process]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0

controllers:
  version_operator: {}
  catalog:
    from_template: |
      scheduler: {image: kube-scheduler, command: [kube-scheduler], scale: 2}
      web:
        image: skidpad/workload:1
        command: [--port=8080]
        scale: 2
        health_check: {port: 8080, request_line: GET /healthz HTTP/1.0}
    to_template: |
      scheduler: {image: kube-scheduler, command: [kube-scheduler, --leader-elect], scale: 2}
      web:
        image: skidpad/workload:1
        command: [--start-delay=3s]
        scale: 2
        health_check: {port: 8080, request_line: GET /healthz HTTP/1.0}
        upgrade_strategy: {start_first: true}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: kill_at_each_write
    target: all_control_planes
    process: catalog
    duration: "20x node_monitor_grace_period"
  - after: "10ms"
    kind: change_template
    target: control_plane_0
    template: next
  - when: recovered
    kind: kill_at_each_write
    target: all_control_planes
    process: catalog
    duration: "20x node_monitor_grace_period"
  - after: "10ms"
    kind: change_template
    target: control_plane_0
    action: rollback

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_taken_whole, template_batches_gated, nothing_left_behind]

deadline: "2h"
