# A service is in use while it is scheduled, found, balanced, healed and scaled. Its pods get a host each, until there is none left. Clients find
# them by name, and each answers its share. One fails for everybody but its kubelet, and is recreated. A worker is added and gets a pod. Then the
# maximum is lowered, and the newest pod goes.
#
# yaml-language-server: $schema=../schema.json
name: whole-story
behaviours: [H6, P4]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

install:
  - object: {apiVersion: skidpad.dev/v1, kind: HealthCheck, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}, port: 8080, requestLine: GET /healthz HTTP/1.0, interval: 1000, responseTimeout: 1000}}
    wait: false

controllers:
  health_checker: {}

workload:
  deployments:
    - {name: web, image: echo, replicas: 1, service: web}
  traffic:
    - {kind: http, service: web, from: pod, clients: 2, every: "250ms"}
    - {kind: api, clients: 1, every: "1s"}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all
  probe_success: "100%"

faults:
  # Scheduling: no two pods on one host.
  - at: "1s"
    kind: patch
    object: {kind: Deployment, name: web}
    patch: {spec: {template: {spec: {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}}}}}
  # Scaling, as far as there are hosts.
  - when: {kind: Deployment, name: web, ready: true}
    at: "2s"
    kind: apply
    object: {apiVersion: skidpad.dev/v1, kind: ScalePolicy, metadata: {name: web}, spec: {target: {kind: Deployment, name: web}, min: 2, max: 4}}
  # Healing.
  - when: {kind: ScalePolicy, condition: Ready, cel: "self.status.state == 'NoEligibleHost' && self.status.replicas == 3"}
    kind: break_pods
    target: {pods: app=web, count: 1}
    symptom: error
    except: kubelet
  - {when: "health_checker:reconciled", kind: add_worker, target: one_worker}
  - when: {kind: ScalePolicy, condition: Ready, cel: "self.status.replicas == 4"}
    at: "10s"
    kind: patch
    object: {kind: ScalePolicy, name: web}
    patch: {spec: {max: 3}}

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Deployment, Node, Pod, ScalePolicy]

probes:
  - {name: by-name, kind: dns, host: web, interval: "1s", timeout: "2s"}
  - {name: from-outside, kind: http, service: web, path: /, interval: "500ms", timeout: "2s"}

expect:
  downtime_max: {by-name: "2s", from-outside: "15s"}
  guarantees: [planes_respected, load_balanced, unhealthy_replaced, healthy_left_alone, replacements_audited, scaled_by_policy, no_acknowledged_write_lost]
  objects:
    - {kind: EndpointSlice, selector: kubernetes.io/service-name=web, cel: "size(self.endpoints) == 3 && self.endpoints.all(a, self.endpoints.exists_one(b, b.nodeName == a.nodeName))"}
    - {kind: HealthCheck, name: web, cel: "self.status.healthy == 3 && self.status.replacements == 1"}

deadline: "10m"
