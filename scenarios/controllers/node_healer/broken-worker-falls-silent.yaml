# A worker says that it is not Ready, and later loses its power, too. The healer counts its patience from the first of the two.
#
# yaml-language-server: $schema=../schema.json
name: broken-worker-falls-silent
behaviours: [N1]
drivers: [sim]
profile: kubernetes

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
    duration: "3x healer_unhealthy_after"
    until_recovered: true
  - after: "0.7x healer_unhealthy_after"
    kind: power_off
    target: worker_0

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  nodes_replaced: 1
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "10x node_monitor_grace_period + 4x healer_unhealthy_after + 2m"
