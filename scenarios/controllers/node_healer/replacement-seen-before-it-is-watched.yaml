# The healer cannot save its state after it has ordered a replacement, and its watches are silent. It learns of the new Node from a list, and hands the
# labels on all the same.
#
# yaml-language-server: $schema=../schema.json
name: replacement-seen-before-it-is-watched
behaviours: [N1, O4]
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
  - at: "1s"
    kind: disturb_calls
    how: failing
    calls: "update configmaps"
    skip: 1
    target: all_control_planes
    process: node_healer
    duration: "2x node_monitor_grace_period + 1x machine_provision_delay"
  - after: "1s"
    kind: destroy_machine
    target: worker_0
  - when: node_healer:machine_created
    kind: disturb_calls
    how: events_stop
    target: all_control_planes
    process: node_healer
    spare_leases: true
    duration: "1x machine_provision_delay + 24x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, nothing_left_behind]

deadline: "2x floor + 10m"
