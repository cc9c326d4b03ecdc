# Two of five control-plane nodes lose power for longer than the healer waits. One is marked to be skipped and the other is paused, so neither
# is replaced.
#
# yaml-language-server: $schema=../schema.json
name: control-plane-left-alone
behaviours: [N11]

topology:
  type: overlapping-planes
  etcd: 5
  control_plane: 5
  workers: 1

controllers:
  control_plane_healer:
    unhealthy_after: "12x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "0s"
    kind: mark_node
    target: control_plane_1
    mark: leave_alone
  - after: "1s"
    kind: mark_node
    target: control_plane_2
    mark: pause
  - after: "1s"
    kind: power_off
    target: control_plane_1
    duration: "26x healer_poll_interval"
  - after: "1s"
    kind: power_off
    target: control_plane_2
    duration: "26x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [control_plane, etcd]
  objects: [Node]

expect:
  guarantees: [control_plane_patient, refusals_explained, nothing_left_behind]
  end: ["control-plane machines replaced: 0"]

deadline: "2x healer_never_joined_after + 2m"
