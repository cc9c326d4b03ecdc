# A pod is unhealthy for ten minutes with stock timers, and its container restarts in between. With the strategy none it is never recreated,
# not after its reinitializing timeout either, and its check is degraded.
#
# yaml-language-server: $schema=../schema.json
name: health-strategy-none
behaviours: [H7]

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
        initializingTimeout: 15000
        reinitializingTimeout: 8000
        strategy: none

controllers:
  health_checker: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 2
      stateful: true

steady_state:
  hold: "5s"
  within: "3m"
  nodes_ready: all
  pods_ready: all

faults:
  - kind: break_pods
    target: {pods: "app=web", names: [web-0]}
    symptom: error
    survives_restart: true
    duration: "2x toleration + 20s"
  - when: {kind: HealthCheck, name: web, cel: "self.status.conditions.exists(c, c.reason == 'StrategyNone')"}
    kind: kill_process
    target: {pods: "app=web", names: [web-0]}

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  objects:
    - kind: HealthCheck
      name: web
      cel: "self.status.replacements == 0"
  guarantees: [health_states_true, healthy_left_alone, nothing_left_behind]

deadline: "2x toleration + 3m"
