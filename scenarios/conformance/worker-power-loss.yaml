# A worker loses power and does not come back: it is replaced once it has been unhealthy for long enough, and not before. Its old machine is
# fenced first, so that nothing of it can return next to its replacement.
#
# yaml-language-server: $schema=../schema.json
name: worker-power-loss
behaviours: [N1, N10]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 4
  zones: 2   # the replacement has to get the right one

controllers:
  node_healer:
    max_unhealthy: "40%"

workload:
  deployments:
    - name: web
      image: echo
      replicas: 6
      service: web
  traffic:
    - kind: api
      clients: 4
      keys: 8
      every: "500ms"

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all
  probe_success: "100%"

faults:
  - name: loss
    at: "2s"
    kind: power_off
    target: worker_with_workload

blast_radius:
  nodes: 1
  roles: [worker]

probes:
  - name: web
    kind: http
    service: web
    path: /
    interval: "500ms"
    timeout: "1s"

expect:
  detected_within: "1x node_monitor_grace_period + 2x node_monitor_period + 2s"
  decided_within: "1x node_monitor_grace_period + 1x healer_unhealthy_after + 2x healer_poll_interval + 2x node_monitor_period + 5s"
  recovered_within: "1.25x floor + 15s"
  downtime_max:
    web: "1x node_monitor_grace_period + 2x node_monitor_period + 5s"  # until the node is NotReady and kube-proxy has dropped its endpoints
  nodes_replaced: 1
  guarantees: [no_acknowledged_write_lost, one_remediation_at_a_time, fuse_respected, controllers_up, nothing_left_behind]

deadline: "2x floor + 1m"
