# The clocks of two agents are set back by an hour. A pod that fails then is found and replaced as quickly as ever.
#
# yaml-language-server: $schema=../schema.json
name: health-agent-clock-behind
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
  - kind: clock_jump
    target: all_workers
    offset: "1h"
    behind: true
    duration: "1m"
  - after: "1s"
    kind: break_pods
    target: {pods: "app=web", names: [web-0]}
    symptom: refuse

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  objects:
    - kind: HealthCheck
      name: web
      cel: "self.status.replacements == 1"
  guarantees: [health_states_true, unhealthy_replaced, nothing_left_behind]

deadline: "5m"
