# A member loses its disk, and both instances of the operator are killed repeatedly while they replace it: each new leader continues, one
# member joins at a time, and the result is the same as in an undisturbed run.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-operator-killed
behaviours: [E2, E10]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 8
      every: "250ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: reinstall_machine
    target: managed_etcd_follower
  - after: "0.5x healer_poll_interval"
    kind: kill_process
    target: control_plane_0
    process: etcd_operator
  - after: "1.5x healer_poll_interval"
    kind: kill_process
    target: control_plane_0
    process: etcd_operator
  - after: "2.5x healer_poll_interval"
    kind: kill_process
    target: control_plane_0
    process: etcd_operator

blast_radius:
  nodes: 2
  roles: [worker, control_plane]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
