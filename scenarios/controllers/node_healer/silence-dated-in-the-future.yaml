# A worker falls silent while the clock of the control plane is ahead. When the clock is right again the healer starts anew, and finds a date on
# the Node that has not come yet. It replaces the worker after the usual time.
#
# yaml-language-server: $schema=../schema.json
name: silence-dated-in-the-future
behaviours: [N1]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all

faults:
  - at: "2s"
    kind: clock_jump
    target: all_control_planes
    offset: "20m"
    duration: "2x node_monitor_grace_period"
  - after: "10ms"
    kind: power_off
    target: worker_0
  - after: "2.5x node_monitor_grace_period"
    kind: kill_process
    target: all_control_planes
    process: node_healer

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "40m"
