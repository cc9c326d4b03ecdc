# A worker without power has to be replaced, but for ten minutes the machine provider neither creates nor deletes machines. The healer
# retries less and less often and reports the problem; once the provider gives way, the worker is replaced.
#
# yaml-language-server: $schema=../schema.json
name: machines-locked-for-long
behaviours: [N7, N10, O6]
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
  within: "4m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "0s"
    kind: machines_locked
    target: worker_0
    duration: "1x node_monitor_grace_period + 1x healer_unhealthy_after + 10m"
  - after: "2s"
    kind: power_off
    target: worker_0

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  nodes_replaced: 1
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "30m"
