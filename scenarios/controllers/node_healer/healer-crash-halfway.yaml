# All healers die when the replacement for a lost worker has been ordered but has not joined yet: the next leader learns from the saved
# state what was begun, and finishes it.
#
# yaml-language-server: $schema=../schema.json
name: healer-crash-halfway
behaviours: [O1, N7]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 4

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
  api_servers_ready: all

faults:
  - at: "2s"
    kind: power_off
    target: worker_0
  - at: "1x node_monitor_grace_period + 1x healer_unhealthy_after + 3x healer_poll_interval"
    kind: kill_process
    target: all_control_planes
    process: node_healer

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
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "8x node_monitor_grace_period + 3x healer_unhealthy_after + 2m"
