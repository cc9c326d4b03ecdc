# A disruption budget allows no eviction. The drain times out with an Event, and the node returns to service without a reboot.
#
# yaml-language-server: $schema=../schema.json
name: reboot-meets-a-firm-budget
behaviours: [N8, N9]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  reboot_coordinator: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 2
      available_min: 2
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
    target: worker_with_workload
    duration: "2.5x healer_unhealthy_after"

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Node]

expect:
  guarantees: [reboots_coordinated, drained_before_reboot, reboots_complete, disruption_budget_kept, nothing_left_behind]

deadline: "30x node_monitor_grace_period + 3m"
