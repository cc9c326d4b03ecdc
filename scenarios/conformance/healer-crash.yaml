# All healers die at the very moment they would replace a lost worker. The next leader first waits for one grace period, because it cannot
# know whether the API was away, and then replaces the worker exactly once.
#
# yaml-language-server: $schema=../schema.json
name: healer-crash
behaviours: [N1, N10, O1]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 4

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
  - at: "0.8x node_monitor_grace_period + 1x healer_unhealthy_after + 1s"
    kind: kill_process
    target: all_control_planes
    process: node_healer

blast_radius:
  nodes: 4
  roles: [worker, control_plane]

probes:
  - name: web
    kind: http
    service: web
    path: /
    interval: "500ms"
    timeout: "1s"

expect:
  detected_within: "1x node_monitor_grace_period + 2x node_monitor_period + 2s"
  decided_within: "2x node_monitor_grace_period + 1x healer_unhealthy_after + 2x healer_poll_interval + 2x node_monitor_period + 5s"
  recovered_within: "1.25x floor + 15s"
  downtime_max:
    web: "1x node_monitor_grace_period + 2x node_monitor_period + 5s"  # until the node is NotReady and kube-proxy has dropped its endpoints
  nodes_replaced: 1
  guarantees: [never_below_quorum, controllers_settle, no_acknowledged_write_lost, one_remediation_at_a_time, fuse_respected, controllers_up, nothing_left_behind]

deadline: "2x floor + 1m"
