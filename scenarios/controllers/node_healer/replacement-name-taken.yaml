# Somebody else has a machine under the name that a lost worker's replacement would get. The healer takes the next name, and leaves that
# machine alone.
#
# yaml-language-server: $schema=../schema.json
name: replacement-name-taken
behaviours: [N1, N7]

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
    duration: "4x machine_provision_delay + 2x healer_never_joined_after + 1m"
    until_recovered: true
  - after: "1s"
    kind: destroy_machine
    target: worker_0

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  recovered_within: "2x node_monitor_grace_period + 1x machine_provision_delay + 2x healer_poll_interval + 20s"
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, nothing_left_behind]

deadline: "4x machine_provision_delay + 3x healer_never_joined_after + 2m"
