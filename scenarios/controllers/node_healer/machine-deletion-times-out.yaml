# A worker loses its power, and each different call to the machine provider fails once. A deletion that timed out is repeated: the old machine
# does not stay.
#
# yaml-language-server: $schema=../schema.json
name: machine-deletion-times-out
behaviours: [N7]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all

faults:
  - at: "2s"
    kind: machines_unreliable
    target: any_node
    each_once: true
    duration: "20m"
    until_recovered: true
  - after: "1s"
    kind: power_off
    target: worker_0

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, nothing_left_behind]

deadline: "30m"
