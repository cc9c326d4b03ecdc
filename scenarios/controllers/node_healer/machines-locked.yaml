# A worker without power has to be replaced, but the machine provider neither creates nor deletes machines. The worker keeps its Node and
# its pods, since its machine may come back at any moment. It does, before anything else could be done, and stays in the cluster.
#
# yaml-language-server: $schema=../schema.json
name: machines-locked
behaviours: [N1, N10]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 3

controllers:
  node_healer: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 6
      service: web

steady_state:
  hold: "90s"   # the healer may wait this long before it asks again
  within: "4m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all

faults:
  - at: "0s"
    kind: machines_locked
    target: worker_0
    duration: "1x node_monitor_grace_period + 1x healer_unhealthy_after + 65s"
  - after: "2s"
    kind: power_off
    target: worker_0
    duration: "1x node_monitor_grace_period + 1x healer_unhealthy_after + 20s"

blast_radius:
  nodes: 1
  roles: [worker]

probes:
  - name: web
    kind: http
    service: web
    interval: "500ms"
    timeout: "1s"

expect:
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "15m"
