# A worker with a stateful pod is cut off for long, and keeps running. The pod starts elsewhere only after the worker's machine is gone.
#
# yaml-language-server: $schema=../schema.json
name: stateful-pod-fenced
behaviours: [N10]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

workload:
  deployments:
    - name: store
      image: kv
      replicas: 2
      stateful: true

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - kind: partition
    target: worker_with_workload
    direction: both
    duration: "3x node_monitor_grace_period + 1x healer_unhealthy_after + 10s"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  nodes_replaced: 1
  guarantees: [single_writer, nothing_left_behind]

deadline: "2x healer_unhealthy_after + 3m"
