# Two checks select the same pods. While two of three fail, the one with plain recreate obeys the quorum of the other. Then a single pod
# fails, and the leading health checker is killed in the middle of its replacement. The pod is recreated once, with all its audit lines.
#
# yaml-language-server: $schema=../schema.json
name: health-two-checks
behaviours: [H8, H10]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

install:
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: eager}
      spec:
        selector: {matchLabels: {app: web}}
        port: 8080
        requestLine: GET /healthz HTTP/1.0
        strategy: recreate
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: careful}
      spec:
        selector: {matchLabels: {app: web}}
        port: 8080
        requestLine: GET /healthz HTTP/1.0
        unhealthyThreshold: 5
        strategy: recreateOnQuorum
        quorum: 2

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
    symptom: error
    duration: "20s"
  - when: recovered
    kind: break_pods
    target: {pods: "app=web", names: [web-2]}
    symptom: refuse
  - when: health_checker:removing
    kind: kill_process
    target: health_checker_leader
    process: health_checker

blast_radius:
  nodes: 3
  roles: [etcd, control_plane, worker]

expect:
  guarantees: [unhealthy_replaced, health_quorum_kept, replacements_audited, nothing_left_behind]

deadline: "5m"
