# Three services get pods that are Ready long before they are healthy. Each is replaced in batches of its own size, with its interval in between, and
# one starts new pods first. One also moves to another port, and grows.
#
# yaml-language-server: $schema=../schema.json
name: template-batches
behaviours: [H15, U12]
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
        scale: 3
        health_check: {port: 8080, request_line: GET /healthz HTTP/1.0}
      api:
        image: skidpad/workload:1
        command: [--port=8080]
        scale: 2
        health_check: {port: 8080, request_line: GET /healthz HTTP/1.0}
      agent:
        image: skidpad/workload:1
        command: [--port=8080]
        labels: {io.rancher.scheduler.global: "true"}
        health_check: {port: 8080, request_line: GET /healthz HTTP/1.0}
    to_template: |
      web:
        image: skidpad/workload:1
        command: [--port=8090, --start-delay=12s]
        scale: 4
        health_check: {port: 8090, request_line: GET /healthz HTTP/1.0}
        upgrade_strategy: {batch_size: 2, interval_millis: 20000}
      api:
        image: skidpad/workload:1
        command: [--start-delay=12s]
        scale: 2
        health_check: {port: 8080, request_line: GET /healthz HTTP/1.0}
        upgrade_strategy: {start_first: true}
      agent:
        image: skidpad/workload:1
        command: [--start-delay=12s]
        labels: {io.rancher.scheduler.global: "true"}
        health_check: {port: 8080, request_line: GET /healthz HTTP/1.0}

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

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_taken_whole, template_batches_gated, nothing_left_behind]

deadline: "1h"
