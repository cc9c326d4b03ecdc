# A member is marked as recovering, and fails its checks for three times its initializing timeout. It is initializing all that time, and is
# recreated only when its own deadline has passed.
#
# yaml-language-server: $schema=../schema.json
name: health-recovery-left-alone
behaviours: [H11]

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
        initializingTimeout: 8000
        reinitializingTimeout: 8000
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
    patch: {metadata: {annotations: {health.skidpad.dev/recovering-until: "2100-01-01T00:00:00Z"}}}
  - after: "1s"
    kind: break_pods
    target: {pods: "app=web", names: [web-0]}
    symptom: refuse
  - after: "24s"
    kind: patch
    object: {kind: Pod, name: web-0}
    patch: {metadata: {annotations: {health.skidpad.dev/recovering-until: "2000-01-01T00:00:00Z"}}}

blast_radius:
  nodes: 3
  roles: [worker]
  objects: [Pod]

expect:
  objects:
    - kind: HealthCheck
      name: web
      cel: "self.status.replacements == 1"
  guarantees: [health_states_true, healthy_left_alone, unhealthy_replaced, nothing_left_behind]

deadline: "5m"
