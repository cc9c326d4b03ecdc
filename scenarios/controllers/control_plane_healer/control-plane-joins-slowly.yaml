# The Node of a new control-plane machine is Ready long before its etcd starts. Its learner is left alone (cluster-api issue 14197), and a
# machine that is marked meanwhile waits for its turn.
#
# yaml-language-server: $schema=../schema.json
name: control-plane-joins-slowly
behaviours: [N4, N5]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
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
    target: control_plane_1
  - when: control_plane_machine_booted
    at: "300ms"  # its kubelet has registered, and its learner is not added yet
    kind: config_disk_full
    target: control_plane_1
    duration: "14x healer_poll_interval"
  - after: "2s"
    kind: mark_node
    target: control_plane_2
    mark: replace

blast_radius:
  nodes: 2
  roles: [control_plane, etcd]
  objects: [Node]

expect:
  guarantees: [control_plane_patient, control_plane_one_at_a_time, refusals_explained, nothing_left_behind]
  end: ["control-plane machines replaced: 2"]

deadline: "2x healer_never_joined_after + 2m"
