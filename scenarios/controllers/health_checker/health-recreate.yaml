# One pod refuses connections, the next hangs, and the third answers with errors. Each gets a new container within the time that its check
# implies, under its old name and address, with three audit lines.
#
# yaml-language-server: $schema=../schema.json
name: health-recreate
behaviours: [H3, H6]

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
        strategy: recreate
        retainIP: true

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
    target: {pods: "app=web", names: [web-0]}
    symptom: refuse
  - when: recovered
    kind: break_pods
    target: {pods: "app=web", names: [web-1]}
    symptom: hang
  - when: recovered
    kind: break_pods
    target: {pods: "app=web", names: [web-2]}
    symptom: error

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  objects:
    - kind: HealthCheck
      name: web
      cel: "self.status.replacements == 3"
    - kind: HealthCheck
      name: web
      cel: "self.status.created == 3"
      always: true
  guarantees: [health_states_true, healthy_left_alone, unhealthy_replaced, replacements_audited, nothing_left_behind]

deadline: "5m"
