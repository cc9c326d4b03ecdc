# A worker's container runtime stops twice. Its kubelet keeps sending heartbeats, and says that the node is not Ready. The healer sits out
# the first, brief stop, and replaces the worker when the second one lasts.
#
# yaml-language-server: $schema=../schema.json
name: runtime-stays-down
behaviours: [N1]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 3
      service: web

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "2s"
    kind: runtime_stopped
    target: worker_0
    duration: "3x node_monitor_grace_period"
  - when: recovered
    at: "1x healer_unhealthy_after"
    kind: runtime_stopped
    target: worker_0
    duration: "2x healer_unhealthy_after"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  nodes_replaced: 1
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "10x node_monitor_grace_period + 4x healer_unhealthy_after + 2m"
