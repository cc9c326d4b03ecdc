# Seven of eight pods keep failing and coming back. Five are recreated without delay, and after that only one a minute.
#
# yaml-language-server: $schema=../schema.json
name: health-storm
behaviours: [H12]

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
        interval: 1000
        responseTimeout: 1000

controllers:
  health_checker: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 8

steady_state:
  hold: "5s"
  within: "3m"
  nodes_ready: all
  pods_ready: all

faults:
  - kind: break_pods
    target: {pods: "app=web", count: 7}
    symptom: error
    down_for: "40s"
    up_for: "4s"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  objects:
    - kind: HealthCheck
      name: web
      cel: "self.status.replacements >= 7"
    - kind: Event
      cel: "self.reason == 'ReplacementHeld' && self.involvedObject.name == 'web'"
      count_min: 1
  guarantees: [unhealthy_replaced, replacements_limited, nothing_left_behind]

deadline: "5m"
