# One pod keeps failing two checks in a row, one fewer than its threshold, and its state never changes. Another keeps passing two, one fewer
# than it needs, and stays unhealthy until it is up for good.
#
# yaml-language-server: $schema=../schema.json
name: health-flapping
behaviours: [H13]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

install:
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: steady}
      spec:
        selector: {matchLabels: {app: steady}}
        port: 8080
        requestLine: GET /healthz HTTP/1.0
        interval: 1000
        responseTimeout: 1000
        unhealthyThreshold: 3
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: weak}
      spec:
        selector: {matchLabels: {app: weak}}
        port: 8080
        requestLine: GET /healthz HTTP/1.0
        interval: 1000
        responseTimeout: 1000
        healthyThreshold: 3
        strategy: none

controllers:
  health_checker: {}

workload:
  deployments:
    - name: steady
      image: echo
      replicas: 1
      stateful: true
    - name: weak
      image: echo
      replicas: 1
      stateful: true

steady_state:
  hold: "5s"
  within: "3m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "5s"
    kind: break_pods
    target: {pods: "app=steady", names: [steady-0]}
    symptom: error
    down_for: "1400ms"
    up_for: "2300ms"
    duration: "40s"
  - kind: break_pods
    target: {pods: "app=weak", names: [weak-0]}
    symptom: error
    down_for: "5300ms"
    up_for: "1400ms"
    duration: "40s"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  objects:
    - kind: HealthCheck
      name: steady
      cel: "self.status.healthy == 1"
      always: true
    - kind: Event
      cel: "self.reason == 'MemberUnhealthy' && self.involvedObject.name == 'weak'"
      count_min: 1
    - kind: Event
      cel: "self.reason == 'MemberHealthy' && self.involvedObject.name == 'weak'"
      count_min: 1
  guarantees: [health_states_true, healthy_left_alone, nothing_left_behind]

deadline: "5m"
