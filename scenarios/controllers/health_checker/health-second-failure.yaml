# Two of three members fail at the same moment, and one of them in a way that takes longer to notice. Later a member fails while another is
# being replaced, and then one fails while the host of another loses power. No container is recreated without two healthy ones beside it.
#
# yaml-language-server: $schema=../schema.json
name: health-second-failure
behaviours: [H10]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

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
  - kind: break_pods
    target: {pods: "app=web", names: [web-0]}
    symptom: hang
    duration: "20s"
  - kind: break_pods
    target: {pods: "app=web", names: [web-1]}
    symptom: refuse
    duration: "25s"
  - when: recovered
    kind: break_pods
    target: {pods: "app=web", names: [web-2]}
    symptom: refuse
  - when: health_checker:removing
    kind: break_pods
    target: {pods: "app=web", names: [web-0]}
    symptom: refuse
  - when: recovered
    kind: power_off
    target: {pods: "app=web", names: [web-1]}
    duration: "25s"
  - kind: break_pods
    target: {pods: "app=web", names: [web-2]}
    symptom: refuse

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  objects:
    - kind: HealthCheck
      name: web
      cel: "self.status.replacements >= 3"
  guarantees: [unhealthy_replaced, health_quorum_kept, nothing_left_behind]

deadline: "10m"
