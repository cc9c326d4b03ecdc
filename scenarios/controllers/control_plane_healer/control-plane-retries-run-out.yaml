# No new machine comes up, and the healer is killed after the first failure. It still waits before its one retry, and then stops until the
# failures are old enough to be forgotten.
#
# yaml-language-server: $schema=../schema.json
name: control-plane-retries-run-out
behaviours: [N7, O1]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1

controllers:
  control_plane_healer:
    max_retry: 1
    min_healthy_period: "20x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "0s"
    kind: no_new_machines
    target: control_plane_1
    duration: "42x healer_poll_interval"
  - after: "2s"
    kind: destroy_machine
    target: control_plane_1
  - when: control_plane_healer:deferred
    kind: kill_process
    target: control_plane_healer_leader
    process: control_plane_healer
  - when: control_plane_healer:cannot_be_remediated
    latest: "30x healer_poll_interval"
    kind: kill_process
    target: control_plane_healer_leader
    process: control_plane_healer

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

expect:
  guarantees: [control_plane_retries_limited, refusals_explained, nothing_left_behind]
  end: ["control-plane machines replaced: 1"]

deadline: "2x healer_never_joined_after + 2m"
