# What three agents are for. web-0 answers only its own host, and web-1 everybody but its own host and its kubelet. Both are kept, and the
# status shows who cannot reach them. web-2 answers only its kubelet: Kubernetes finds it Ready and would never restart it, but all three
# agents find it down, and it is recreated.
#
# yaml-language-server: $schema=../schema.json
name: health-three-agents
behaviours: [H2, H4]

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
    except: own_host
    duration: "30s"
  - when: {kind: HealthCheck, name: web, cel: "self.status.members.exists(m, m.name == 'web-0' && m.reporters.filter(r, m.reporters[r] == 'down').size() == 2)"}
    kind: break_pods
    target: {pods: "app=web", names: [web-1]}
    symptom: refuse
    except: other_hosts
    duration: "30s"
  - when: {kind: HealthCheck, name: web, cel: "self.status.members.exists(m, m.name == 'web-1' && m.reporters.filter(r, m.reporters[r] == 'down').size() == 1)"}
    kind: break_pods
    target: {pods: "app=web", names: [web-2]}
    symptom: hang
    except: kubelet

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  objects:
    - kind: HealthCheck
      name: web
      cel: "self.status.members.all(m, m.name == 'web-2' || m.state == 'healthy')"
      always: true
    - kind: HealthCheck
      name: web
      cel: "self.status.replacements == 1"
    - kind: Event
      cel: "self.reason == 'ReportersDisagree' && self.involvedObject.name == 'web'"
      count_min: 1
  guarantees: [health_reporters, health_states_true, healthy_left_alone, unhealthy_replaced, nothing_left_behind]

deadline: "5m"
