# The kubelet of a new control-plane machine hangs, so its learner never gets a name. The learner is removed with the machine, or it would
# block every later join (cluster-api issue 13221).
#
# yaml-language-server: $schema=../schema.json
name: control-plane-never-joins
behaviours: [N5, N7]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1

controllers:
  control_plane_healer:
    never_joined_after: "20x healer_poll_interval + 10s"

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
    at: "300ms"
    kind: stop_process
    target: control_plane_1
    process: kubelet
    duration: "20x healer_poll_interval + 20s"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

expect:
  guarantees: [members_match_machines, control_plane_retries_limited, nothing_left_behind]
  end: ["control-plane machines replaced: 1"]

deadline: "2x healer_never_joined_after + 2m"
