# The API refuses HealthChecks with port 0, a quorum of 0 or control characters, by field. Pods that ask for the same in annotations get an
# Event and no check. A quorum above the scale is refused in the status. No member changes its state.
#
# yaml-language-server: $schema=../schema.json
name: health-bad-input
behaviours: [H1, H8]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

install:
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        port: 8080
        requestLine: GET /healthz HTTP/1.0
        strategy: recreateOnQuorum

controllers:
  health_checker: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 3
      stateful: true

steady_state:
  hold: "5s"
  within: "3m"
  nodes_ready: all
  pods_ready: all

faults:
  - kind: patch
    object: {kind: Pod, name: web-0}
    patch: {metadata: {annotations: {health.skidpad.dev/port: "0"}}}
  - kind: patch
    object: {kind: Pod, name: web-1}
    patch: {metadata: {annotations: {health.skidpad.dev/port: "8080", health.skidpad.dev/request-line: "GET / HTTP/1.0\r\nAccept: text/plain"}}}
  - kind: patch
    object: {kind: Pod, name: web-2}
    patch: {metadata: {annotations: {health.skidpad.dev/port: "8080", health.skidpad.dev/strategy: recreateOnQuorum, health.skidpad.dev/quorum: "0"}}}
  - kind: patch
    object: {kind: HealthCheck, name: web}
    patch: {spec: {quorum: 4}}
  - when: {kind: HealthCheck, name: web, cel: "self.status.conditions.exists(c, c.reason == 'QuorumAboveScale')"}
    at: "12s"
    kind: patch
    object: {kind: HealthCheck, name: web}
    patch: {spec: {quorum: 2}}

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [HealthCheck, Pod]

expect:
  objects:
    - kind: HealthCheck
      name: web
      cel: "self.status.healthy == 3"
      always: true
    - kind: HealthCheck
      count: 1
      always: true
    - kind: Event
      cel: "self.reason == 'HealthCheckRefused' && self.message.contains('health.skidpad.dev/port')"
      count_min: 1
    - kind: Event
      cel: "self.reason == 'HealthCheckRefused' && self.message.contains('health.skidpad.dev/request-line')"
      count_min: 1
    - kind: Event
      cel: "self.reason == 'HealthCheckRefused' && self.message.contains('health.skidpad.dev/quorum')"
      count_min: 1
  guarantees: [healthy_left_alone, bad_health_input_refused, nothing_left_behind]

deadline: "5m"
