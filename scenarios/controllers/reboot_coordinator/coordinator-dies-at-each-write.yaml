# The reboot coordinator is killed at each of its writes. Each worker is still rebooted once, and one at a time.
#
# yaml-language-server: $schema=../schema.json
name: coordinator-dies-at-each-write
behaviours: [N9, O1]
drivers: [sim]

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
      available_min: 1
      service: web

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - kind: kill_at_each_write
    target: control_plane_0
    process: reboot_coordinator
    write_is: lost
    duration: "200x healer_poll_interval"
    until_recovered: true
  - kind: request_reboot
    target: all_workers

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  guarantees: [reboots_coordinated, drained_before_reboot, reboots_complete, disruption_budget_kept, nothing_left_behind]

deadline: "1h"
