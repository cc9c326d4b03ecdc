# The kubelets on two of three control-plane nodes hang. Replacing either would leave the quorum to a member that nothing would restart, so
# the healer refuses and says why.
#
# yaml-language-server: $schema=../schema.json
name: two-of-three-unhealthy
behaviours: [N4, N5]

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
    target: etcd_majority
    process: kubelet
    duration: "30x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [control_plane, etcd]

expect:
  guarantees: [removal_keeps_quorum, refusals_explained, nothing_left_behind]
  end: ["control-plane machines replaced: 0"]

deadline: "2x healer_never_joined_after + 2m"
