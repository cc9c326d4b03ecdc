# A worker loses power, and then the control plane does, for longer than the healer waits. When the API answers again, it still shows the
# worker as NotReady, and the worker needs a few more seconds: it gets the time to report, and stays in the cluster.
#
# yaml-language-server: $schema=../schema.json
name: worker-returns-after-outage
behaviours: [N3]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 3

controllers:
  node_healer:
    max_unhealthy: "100%"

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
  api_servers_ready: all

faults:
  - at: "2s"
    kind: power_off
    target: worker_0
    duration: "1.8x node_monitor_grace_period + 1x healer_unhealthy_after"
  - after: "1.4x node_monitor_grace_period"
    kind: power_off
    target: all_control_planes
    duration: "1x healer_unhealthy_after"

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

probes:
  - name: web
    kind: http
    service: web
    interval: "500ms"
    timeout: "1s"

expect:
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "8x node_monitor_grace_period + 3x healer_unhealthy_after + 2m"
