# A control-plane node needs a reboot while the etcd member of another one is frozen. All Nodes are Ready, but the reboot waits for that
# member.
#
# yaml-language-server: $schema=../schema.json
name: reboot-waits-for-etcd
behaviours: [N8, N9]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0

controllers:
  reboot_coordinator: {}

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - kind: stop_process
    target: control_plane_2
    process: etcd
    duration: "4x node_monitor_grace_period"
  - after: "5s"
    kind: request_reboot
    target: control_plane_0

blast_radius:
  nodes: 2
  roles: [control_plane, etcd]
  objects: [Node]

expect:
  guarantees: [reboots_coordinated, drained_before_reboot, reboots_complete, never_below_quorum, nothing_left_behind]

deadline: "30x node_monitor_grace_period + 3m"
