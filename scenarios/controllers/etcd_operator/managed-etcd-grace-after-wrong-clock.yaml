# An etcd cluster loses its quorum for good. During the grace period an operator whose clock is an hour ahead takes over; the cluster's owner still gets
# the whole period.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-grace-after-wrong-clock
behaviours: [E13, O1]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "12x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: reinstall_machine
    target: managed_etcd_majority
  - when: etcd_operator:quorum_lost
    at: "2x healer_poll_interval"
    kind: process_clock_jump
    process: etcd_operator
    target: all_control_planes
    offset: "1h"
    duration: "8x healer_poll_interval"
  - after: "1s"
    kind: kill_process
    process: etcd_operator
    target: etcd_operator_leader

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
