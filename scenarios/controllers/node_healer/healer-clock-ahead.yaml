# The healer's clock jumps ahead just before it hears of a silent worker, which gets its full time and returns. Another worker is replaced
# meanwhile. When the clock is right again and that replacement is lost, the healer does not wait for the date that it has written down.
#
# yaml-language-server: $schema=../schema.json
name: healer-clock-ahead
behaviours: [N1, N7]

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
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: events_late
    duration: "2x node_monitor_grace_period"
  - after: "10ms"
    kind: power_off
    target: worker_0
    duration: "2x node_monitor_grace_period"
  - when: node_not_ready
    kind: clock_jump
    target: all_control_planes
    offset: "20m"
    duration: "15m"
    until_recovered: true
  - after: "3x node_monitor_grace_period"
    kind: destroy_machine
    target: worker_1
  - when: recovered
    at: "1x node_monitor_grace_period"
    kind: destroy_machine
    target: worker_1

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 2
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "40m"
