# Annotations on a Deployment's pods ask for a check, which then appears as a HealthCheck and recreates a pod that hangs.
#
# yaml-language-server: $schema=../schema.json
name: health-annotations
behaviours: [H1, H6]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  health_checker: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 2

steady_state:
  hold: "5s"
  within: "3m"
  nodes_ready: all
  pods_ready: all

faults:
  - kind: patch
    object: {kind: Deployment, name: web}
    patch:
      spec:
        template:
          metadata:
            annotations:
              health.skidpad.dev/port: "8080"
              health.skidpad.dev/request-line: GET /healthz HTTP/1.0
              health.skidpad.dev/interval: "1000"
              health.skidpad.dev/response-timeout: 1s
              health.skidpad.dev/unhealthy-threshold: "4"
  - when: recovered
    kind: break_pods
    target: {pods: "app=web", count: 1}
    symptom: hang

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Deployment]

expect:
  objects:
    - kind: HealthCheck
      name: deployment-web
      cel: "self.status.replacements == 1"
  guarantees: [health_reporters, health_states_true, unhealthy_replaced, nothing_left_behind]

deadline: "5m"
