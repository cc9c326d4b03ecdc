# Around the time at which a lost worker is to be replaced, some of the healer's probes of the API fail. That is not an outage, and the worker is
# replaced without delay.
#
# yaml-language-server: $schema=../schema.json
name: worker-lost-while-calls-fail
behaviours: [N1]
drivers: [sim]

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
    kind: power_off
    target: worker_0
  - at: "1x healer_unhealthy_after"
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: failing
    calls: "get configmaps"
    times: 3
    duration: "2x healer_poll_interval"
  - after: "3x healer_poll_interval"
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: failing
    calls: "get configmaps"
    times: 3
    duration: "2x healer_poll_interval"
  - after: "3x healer_poll_interval"
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: failing
    calls: "get configmaps"
    times: 3
    duration: "2x healer_poll_interval"
  - after: "3x healer_poll_interval"
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: failing
    calls: "get configmaps"
    times: 3
    duration: "2x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  decided_within: "1x node_monitor_grace_period + 1x healer_unhealthy_after + 4x healer_poll_interval"
  nodes_replaced: 1
  guarantees: [nothing_left_behind]

deadline: "4x node_monitor_grace_period + 2x healer_unhealthy_after + 2m"
