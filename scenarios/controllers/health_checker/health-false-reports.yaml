# All three agents report that every pod is down: one in a replayed report, one in the name of another host, and one without a sequence
# number. Each is refused for its own reason. No state changes, and neither does one when the new agents have no verdict yet.
#
# yaml-language-server: $schema=../schema.json
name: health-false-reports
behaviours: [H5]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

install:
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        port: 8080
        requestLine: GET /healthz HTTP/1.0
        interval: 1000
        responseTimeout: 1000

controllers:
  health_checker: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 2

steady_state:
  hold: "5s"
  within: "3m"
  nodes_ready: all
  pods_ready: all

faults:
  - kind: false_reports
    target: worker_0
    how: replayed
    duration: "20s"
  - after: "100ms"
    kind: false_reports
    target: worker_1
    how: other_host
    duration: "20s"
  - after: "100ms"
    kind: false_reports
    target: control_plane_0
    how: unnumbered
    duration: "20s"

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]
  objects: [Pod]

expect:
  objects:
    - kind: HealthCheck
      name: web
      cel: "self.status.healthy == 2"
      always: true
    - kind: HealthCheck
      name: web
      cel: "self.status.replacements == 0"
  guarantees: [health_reporters, health_states_true, bad_health_input_refused, nothing_left_behind]

deadline: "5m"
