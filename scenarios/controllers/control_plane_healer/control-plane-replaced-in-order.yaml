# While one of five control-plane machines is being replaced, another becomes unhealthy, and then a third is marked. The marked one goes
# first.
#
# yaml-language-server: $schema=../schema.json
name: control-plane-replaced-in-order
behaviours: [N4, N12]

topology:
  type: overlapping-planes
  etcd: 5
  control_plane: 5
  workers: 1

controllers:
  control_plane_healer: {}

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: destroy_machine
    target: control_plane_0
  - when: control_plane_healer:machine_created
    kind: stop_process
    target: control_plane_1
    process: kubelet
    duration: "36x healer_poll_interval"
  - after: "0s"
    kind: delete_node
    target: control_plane_1
  - after: "0s"
    kind: mark_node
    target: control_plane_4
    mark: replace

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]
  objects: [Node]

expect:
  guarantees: [control_plane_in_order, control_plane_one_at_a_time, nothing_left_behind]
  end: ["control-plane machines replaced: 3"]

deadline: "2x healer_never_joined_after + 2m"
