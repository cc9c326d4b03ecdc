# Two workers need a reboot, and an administrator has cordoned one of them. That one is still cordoned after its reboot.
#
# yaml-language-server: $schema=../schema.json
name: reboot-beside-maintenance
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
      replicas: 3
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
  - kind: drain_node
    target: worker_0
    duration: "4x node_monitor_grace_period + 5s"
  - kind: request_reboot
    target: worker_0
  - kind: request_reboot
    target: worker_1

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Node, Pod]

expect:
  guarantees: [reboots_coordinated, drained_before_reboot, reboots_complete, disruption_budget_kept, nothing_left_behind]

deadline: "30x node_monitor_grace_period + 3m"
