# A replacement gets the next name, since the first is somebody else's, and joins only when it has been given up. It gets its labels all the
# same.
#
# yaml-language-server: $schema=../schema.json
name: replacement-name-taken-and-late
behaviours: [N1, N7]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 3

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "1s"
    kind: name_taken
    target: worker_0
    duration: "2x healer_never_joined_after"
    until_recovered: true
  - after: "1s"
    kind: machines_late
    target: worker_0
    duration: "1x node_monitor_grace_period + 1x healer_never_joined_after + 8s"
  - after: "1s"
    kind: destroy_machine
    target: worker_0

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [one_remediation_at_a_time, nothing_left_behind]

deadline: "4x machine_provision_delay + 3x healer_never_joined_after + 2m"
