# All three members restart, and need longer than their reinitializing timeout. None is recreated while there is no quorum. When two have come
# up, the third is recreated, and again when its new container has used up the initializing timeout.
#
# yaml-language-server: $schema=../schema.json
name: health-slow-starts
behaviours: [H1, H9]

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
        initializingTimeout: 20000
        reinitializingTimeout: 10000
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
  - kind: break_pods
    target: {pods: "app=web", names: [web-0, web-1]}
    symptom: refuse
    survives_restart: true
    duration: "25s"
  - kind: break_pods
    target: {pods: "app=web", names: [web-2]}
    symptom: refuse
    survives_restart: true
    duration: "70s"
  - kind: kill_process
    target: {pods: "app=web"}

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  objects:
    - kind: HealthCheck
      name: web
      cel: "self.status.replacements >= 2"
    - kind: Event
      cel: "self.reason == 'ReplacementHeld' && self.involvedObject.name == 'web'"
      count_min: 1
    - kind: Event
      cel: "self.reason == 'ReplacementFailed' && self.involvedObject.name == 'web'"
      count_min: 1
  guarantees: [health_states_true, unhealthy_replaced, health_quorum_kept, nothing_left_behind]

deadline: "5m"
