# Four workers need a reboot. The first fails its check afterwards, which holds up all others. They then wait for a check of their own, for
# the end of a pause, and for a window.
#
# yaml-language-server: $schema=../schema.json
name: reboots-held
behaviours: [N9]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  reboot_coordinator: {}

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - kind: hold_reboot
    target: worker_0
    by: after_check
    duration: "3x node_monitor_grace_period + 5s"
  - kind: hold_reboot
    target: worker_1
    by: before_check
    duration: "5x node_monitor_grace_period + 5s"
  - kind: hold_reboot
    target: worker_2
    by: pause
    duration: "9x node_monitor_grace_period + 5s"
  - kind: hold_reboot
    target: worker_3
    by: window
    opens_after: "12x node_monitor_grace_period + 5s"
  - kind: request_reboot
    target: all_workers

blast_radius:
  nodes: 4
  roles: [worker]
  objects: [Node]

expect:
  guarantees: [reboots_coordinated, drained_before_reboot, reboots_complete, nothing_left_behind]

deadline: "30x node_monitor_grace_period + 3m"
