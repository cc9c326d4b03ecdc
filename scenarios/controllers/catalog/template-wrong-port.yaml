# The next version checks a service on a port where nothing listens. The upgrade stalls at that service's first batch, says so, and is rolled back
# together with the flags that had already changed. The health checker replaces nothing.
#
# yaml-language-server: $schema=../schema.json
name: template-wrong-port
behaviours: [H15, U10]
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
      scheduler: {image: kube-scheduler, command: [kube-scheduler], health_check: {port: 10259}}
      web:
        image: skidpad/workload:1
        command: [--port=8080]
        scale: 3
        health_check: {port: 8080, request_line: GET /healthz HTTP/1.0}
    to_template: |
      scheduler: {image: kube-scheduler, command: [kube-scheduler, --leader-elect], health_check: {port: 10259}}
      web:
        image: skidpad/workload:1
        command: [--port=8080, --drain-delay=1s]
        scale: 3
        health_check: {port: 8081, request_line: GET /healthz HTTP/1.0, initializing_timeout: 10000}
    fails_with: by HealthCheck template-web on port 8081
    progress_deadline: "1x node_monitor_grace_period + 20s"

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
