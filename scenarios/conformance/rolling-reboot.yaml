# Two workers need a reboot. They are drained within the disruption budget and rebooted one at a time, while the workload keeps serving.
#
# yaml-language-server: $schema=../schema.json
name: rolling-reboot
behaviours: [N8, N9]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  reboot_coordinator: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 4
      available_min: 3
      service: web

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - kind: request_reboot
    target: 2_workers

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Node]

probes:
  - name: web
    kind: http
    service: web
    interval: "500ms"
    timeout: "1s"

expect:
  downtime_max:
    web: "5s"
  guarantees: [reboots_coordinated, drained_before_reboot, reboots_complete, disruption_budget_kept, nothing_left_behind]

deadline: "30x node_monitor_grace_period + 3m"
