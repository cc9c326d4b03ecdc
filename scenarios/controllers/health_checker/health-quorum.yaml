# With recreateOnQuorum, one of two members is kept and one of three is replaced, both with a quorum of 2. Without a written quorum, two of
# five are replaced one after the other, and three of five are kept.
#
# yaml-language-server: $schema=../schema.json
name: health-quorum
behaviours: [H8]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

install:
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: pair}
      spec:
        selector: {matchLabels: {app: pair}}
        port: 8080
        requestLine: GET /healthz HTTP/1.0
        interval: 1000
        responseTimeout: 1000
        strategy: recreateOnQuorum
        quorum: 2
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: trio}
      spec:
        selector: {matchLabels: {app: trio}}
        port: 8080
        requestLine: GET /healthz HTTP/1.0
        interval: 1000
        responseTimeout: 1000
        strategy: recreateOnQuorum
        quorum: 2
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: five}
      spec:
        selector: {matchLabels: {app: five}}
        port: 8080
        requestLine: GET /healthz HTTP/1.0
        interval: 1000
        responseTimeout: 1000
        strategy: recreateOnQuorum

controllers:
  health_checker: {}

workload:
  deployments:
    - name: pair
      image: echo
      replicas: 2
      stateful: true
    - name: trio
      image: echo
      replicas: 3
      stateful: true
    - name: five
      image: echo
      replicas: 5
      stateful: true

steady_state:
  hold: "5s"
  within: "3m"
  nodes_ready: all
  pods_ready: all

faults:
  - kind: break_pods
    target: {pods: "app=pair", names: [pair-0]}
    symptom: refuse
    duration: "15s"
  - kind: break_pods
    target: {pods: "app=trio", names: [trio-0]}
    symptom: refuse
  - kind: break_pods
    target: {pods: "app=five", names: [five-0, five-1]}
    symptom: error
  - when: recovered
    kind: break_pods
    target: {pods: "app=five", names: [five-2, five-3, five-4]}
    symptom: error
    duration: "15s"

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  objects:
    - kind: HealthCheck
      name: pair
      cel: "self.status.replacements == 0"
    - kind: HealthCheck
      name: trio
      cel: "self.status.replacements == 1"
    - kind: HealthCheck
      name: five
      cel: "self.status.replacements >= 2"
    - kind: Event
      cel: "self.reason == 'ReplacementHeld' && self.involvedObject.name == 'pair'"
      count_min: 1
    - kind: Event
      cel: "self.reason == 'ReplacementHeld' && self.involvedObject.name == 'five'"
      count_min: 1
  guarantees: [unhealthy_replaced, health_quorum_kept, replacements_audited, nothing_left_behind]

deadline: "5m"
