# The operator's clock is ten minutes ahead when a member is lost, and its successor is slow to start. That one gets the usual time for it, whatever the
# date of its pod says.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-replaced-despite-wrong-clock
behaviours: [E9, E10, E22]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  etcd_operator:
    size: 3

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "1s"
    kind: process_clock_jump
    process: etcd_operator
    target: all_control_planes
    offset: "10m"
    duration: "15x healer_poll_interval"
  - after: "2s"
    kind: power_off
    target: managed_etcd_follower
    duration: "15x healer_poll_interval"
  - when: etcd_operator:member_removed
    kind: stop_process
    process: kubelet
    target: worker_3
    duration: "2x healer_poll_interval"

blast_radius:
  nodes: 3
  roles: [worker, control_plane]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
