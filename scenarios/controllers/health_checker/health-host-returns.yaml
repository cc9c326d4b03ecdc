# A worker is cut off until the other hosts have found its pod down, which cannot be moved. When the worker is back, that verdict is out of
# date, and the pod is not recreated.
#
# yaml-language-server: $schema=../schema.json
name: health-host-returns
behaviours: [H4, H14]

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
      replicas: 2
      stateful: true

steady_state:
  hold: "5s"
  within: "3m"
  nodes_ready: all
  pods_ready: all

faults:
  - kind: partition
    target: {pods: "app=web", names: [web-0]}
    duration: "0.5x node_monitor_grace_period + 12s"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  objects:
    - kind: Event
      cel: "self.reason == 'MemberUnhealthy' && self.involvedObject.name == 'web'"
      count_min: 1
    - kind: Event
      cel: "self.reason == 'MemberHealthy' && self.involvedObject.name == 'web'"
      count_min: 1
  guarantees: [healthy_left_alone, host_loss_noticed, nothing_left_behind]

deadline: "5m"
