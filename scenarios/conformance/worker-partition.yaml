# A worker that is cut off from every other node is NotReady meanwhile and Ready soon afterwards. Since it returns before it counts as
# unhealthy, no machine is replaced.
#
# yaml-language-server: $schema=../schema.json
name: worker-partition
behaviours: [N1]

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
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  probe_success: "100%"

faults:
  - at: "2s"
    kind: partition
    target: one_worker
    direction: both
    duration: "2x node_monitor_grace_period"

blast_radius:
  nodes: 1
  roles: [worker]

probes:
  - name: web
    kind: http
    service: web
    interval: "250ms"
    timeout: "1s"

expect:
  detected_within: "1x node_monitor_grace_period + 2x node_monitor_period + 2s"
  recovered_within: "1x floor + 2x node_monitor_grace_period + 30s"
  downtime_max:
    web: "1x node_monitor_grace_period + 2x node_monitor_period + 5s"  # until the node is NotReady and kube-proxy has dropped its endpoints
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "8x node_monitor_grace_period + 1m"
