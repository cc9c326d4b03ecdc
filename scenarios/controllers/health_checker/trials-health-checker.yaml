# yaml-language-server: $schema=../schema.json
# A container that refuses connections is recreated.
# Small enough for `skidpad explore --trials`.
name: trials-health-checker
behaviours: [O5]
drivers: [sim, process]
topology: {etcd: 1, control_plane: 1, workers: 1}
install:
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: web}
      spec: {selector: {matchLabels: {app: web}}, port: 8080}
controllers:
  health_checker: {}
workload:
  deployments: [{name: web, image: echo, replicas: 2, stateful: true}]
faults:
  - {kind: break_pods, target: {pods: "app=web", names: [web-0]}, symptom: refuse}
expect:
  guarantees: [unhealthy_replaced, replacements_audited]
