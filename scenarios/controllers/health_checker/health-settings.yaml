# Four checks with different settings watch the same pod. Each notices errors, a hang and a closed port in its own time, and the one without a
# request line only the last. Then a check is pointed at a wrong port, and at a wrong path.
#
# yaml-language-server: $schema=../schema.json
name: health-settings
behaviours: [H1, H3]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

install:
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: quick}
      spec:
        selector: {matchLabels: {app: web}}
        port: 8080
        requestLine: GET /healthz HTTP/1.0
        interval: 500
        responseTimeout: 500
        healthyThreshold: 1
        unhealthyThreshold: 2
        initializingTimeout: 6000
        strategy: none
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: slow}
      spec:
        selector: {matchLabels: {app: web}}
        port: 8080
        requestLine: GET /healthz HTTP/1.0
        interval: 5000
        strategy: none
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: patient}
      spec:
        selector: {matchLabels: {app: web}}
        port: 8080
        requestLine: GET /healthz HTTP/1.0
        interval: 1000
        responseTimeout: 3000
        healthyThreshold: 6
        unhealthyThreshold: 6
        strategy: none
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: tcp}
      spec:
        selector: {matchLabels: {app: web}}
        port: 8080
        strategy: none

controllers:
  health_checker: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 1
      stateful: true

steady_state:
  hold: "5s"
  within: "3m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "15s"
    kind: break_pods
    target: {pods: "app=web", names: [web-0]}
    symptom: error
    duration: "12s"
  - when: recovered
    kind: break_pods
    target: {pods: "app=web", names: [web-0]}
    symptom: hang
    duration: "30s"
  - when: recovered
    kind: break_pods
    target: {pods: "app=web", names: [web-0]}
    symptom: refuse
    duration: "22s"
  - when: recovered
    kind: patch
    object: {kind: HealthCheck, name: quick}
    patch: {spec: {port: 9}}
  - when: {kind: HealthCheck, name: quick, cel: "self.status.unhealthy == 1"}
    kind: patch
    object: {kind: HealthCheck, name: quick}
    patch: {spec: {port: 8080, requestLine: GET /nothing HTTP/1.0}}
  - when: {kind: HealthCheck, name: quick, cel: "self.status.observedGeneration == 3 && self.status.unhealthy == 1"}
    kind: patch
    object: {kind: HealthCheck, name: quick}
    patch: {spec: {requestLine: HEAD /healthz HTTP/1.1}}

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [HealthCheck]

expect:
  objects:
    - kind: Event
      cel: "self.reason == 'MemberUnhealthy' && self.involvedObject.name == 'slow'"
      count_min: 1
    - kind: Event
      cel: "self.reason == 'MemberUnhealthy' && self.involvedObject.name == 'patient'"
      count_min: 1
    - kind: Event
      cel: "self.reason == 'MemberUnhealthy' && self.involvedObject.name == 'tcp'"
      count_min: 1
  guarantees: [health_states_true, healthy_left_alone, nothing_left_behind]

deadline: "5m"
