# Reporters are replaced when an agent hangs, when a node is cordoned, and when nodes are labelled to be skipped. A pod that only its own host
# reaches becomes unhealthy when that host may no longer report. It stays so when no reporter is left, and the others stay healthy.
#
# yaml-language-server: $schema=../schema.json
name: health-reporters
behaviours: [H2, H4]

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
        interval: 1000
        responseTimeout: 1000
        strategy: none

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
  - kind: stop_process
    target: {pods: "app=health-agent", namespace: kube-system, nodes: "!node-role.kubernetes.io/control-plane", count: 1}
    duration: "15s"
  - after: "30s"
    kind: patch
    object: {kind: Node, selector: "!node-role.kubernetes.io/control-plane"}
    patch: {spec: {unschedulable: true}}
  - after: "8s"
    kind: patch
    object: {kind: Node, selector: "!node-role.kubernetes.io/control-plane"}
    patch: {spec: {unschedulable: null}}
  - after: "15s"
    kind: break_pods
    target: {pods: "app=web", names: [web-0]}
    symptom: error
    except: own_host
    duration: "40s"
  - when: {kind: HealthCheck, name: web, cel: "self.status.members.exists(m, m.name == 'web-0' && m.reporters.filter(r, m.reporters[r] == 'down').size() == 2)"}
    kind: patch
    object: {kind: Node, selector: "!node-role.kubernetes.io/control-plane"}
    patch: {metadata: {labels: {health.skidpad.dev/skip: "true"}}}
  - when: {kind: HealthCheck, name: web, cel: "self.status.unhealthy == 1"}
    kind: patch
    object: {kind: Node, selector: node-role.kubernetes.io/control-plane}
    patch: {metadata: {labels: {health.skidpad.dev/skip: "true"}}}
  - when: {kind: HealthCheck, name: web, cel: "self.status.reporters == '' && self.status.unhealthy == 1"}
    at: "12s"
    kind: patch
    object: {kind: Node, selector: health.skidpad.dev/skip}
    patch: {metadata: {labels: {health.skidpad.dev/skip: null}}}

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  objects:
    - kind: HealthCheck
      name: web
      cel: "self.status.healthy >= 2"
      always: true
  guarantees: [health_reporters, health_states_true, nothing_left_behind]

deadline: "5m"
