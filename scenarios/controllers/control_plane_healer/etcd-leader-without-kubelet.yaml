# The kubelet on etcd's leader hangs, while its member keeps working. After the wait for an unhealthy node, the leadership moves and the
# machine is replaced.
#
# yaml-language-server: $schema=../schema.json
name: etcd-leader-without-kubelet
behaviours: [N5, N6]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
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
  - at: "2s"
    kind: stop_process
    target: etcd_leader
    process: kubelet
    duration: "36x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

expect:
  guarantees: [leadership_moved_first, control_plane_patient, nothing_left_behind]
  end: ["control-plane machines replaced: 1"]

deadline: "2x healer_never_joined_after + 2m"
