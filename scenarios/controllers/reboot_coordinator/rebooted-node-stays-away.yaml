# A worker does not come back from its reboot in time. An Event releases its slot, and only then does the next worker reboot.
#
# yaml-language-server: $schema=../schema.json
name: rebooted-node-stays-away
behaviours: [N9]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  reboot_coordinator: {}

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - kind: request_reboot
    target: all_workers
  - when: reboot_coordinator:RebootPowerCycled
    kind: partition
    target: worker_0
    direction: both
    duration: "3.5x healer_unhealthy_after"

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Node]

expect:
  guarantees: [reboots_coordinated, drained_before_reboot, reboots_complete, nothing_left_behind]

deadline: "30x node_monitor_grace_period + 3m"
