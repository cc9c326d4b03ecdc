# With host_remove_delay, the Node of a worker that stays disconnected is deleted, but not before the health checker has run for 180 pings.
#
# yaml-language-server: $schema=../schema.json
name: health-host-removed
behaviours: [H14]
drivers: [sim, process]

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
  health_checker:
    ping_interval: "1s"
    host_remove_delay: "10s"

workload:
  deployments:
    - name: web
      image: echo
      replicas: 2

steady_state:
  hold: "5s"
  within: "3m"
  nodes_ready: 2
  pods_ready: all

faults:
  - kind: power_off
    target: worker_0

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  objects:
    - kind: Event
      cel: "self.reason == 'HostRemoved' && self.message.contains('has been disconnected')"
      count_min: 1
    - kind: Node
      count: 2
  guarantees: [host_loss_noticed, nothing_left_behind]

deadline: "10m"
