# A worker loses power. It is reconnecting after six missed pings and disconnected after 36 more, and its Node is kept. Its pod of web is
# replaced elsewhere, since two others are healthy. Its pod of strict, which needs all three for a quorum, is not replaced by the health
# checker.
#
# yaml-language-server: $schema=../schema.json
name: health-host-lost
behaviours: [H2, H14]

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
        strategy: recreateOnQuorum
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: strict}
      spec:
        selector: {matchLabels: {app: strict}}
        port: 8080
        requestLine: GET /healthz HTTP/1.0
        interval: 1000
        responseTimeout: 1000
        strategy: recreateOnQuorum
        quorum: 3

controllers:
  health_checker: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 3
    - name: strict
      image: echo
      replicas: 3

steady_state:
  hold: "5s"
  within: "3m"
  nodes_ready: all
  pods_ready: all

faults:
  - kind: power_off
    target: worker_0
    duration: "4x node_monitor_grace_period + 45s"

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  objects:
    - kind: HealthCheck
      name: web
      cel: "self.status.replacements == 1"
    - kind: HealthCheck
      name: strict
      cel: "self.status.replacements == 0"
    - kind: Event
      cel: "self.reason == 'HostReconnecting' && self.message.contains('missed 6 pings')"
      count_min: 1
    - kind: Event
      cel: "self.reason == 'HostDisconnected' && self.message.contains('has been reconnecting')"
      count_min: 1
  guarantees: [health_reporters, health_quorum_kept, host_loss_noticed, nothing_left_behind]

deadline: "10m"
