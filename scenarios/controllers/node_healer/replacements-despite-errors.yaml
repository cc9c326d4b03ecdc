# Three workers are lost one after the other while one in five of the healer's calls to the API ends with an error. Each step that failed is made
# again: no Node and no machine is left over.
#
# yaml-language-server: $schema=../schema.json
name: replacements-despite-errors
behaviours: [N1, N7]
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
  within: "2m"
  nodes_ready: all
  etcd_healthy: all

faults:
  - name: failing_calls
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: failing
    chance: "1/5"
    spare_leases: true
    duration: "24x node_monitor_grace_period"
  - at: "2s"
    kind: destroy_machine
    target: worker_0
  - when: node_healer:remediation_finished
    kind: destroy_machine
    target: worker_1
  - when: node_healer:remediation_finished
    kind: destroy_machine
    target: worker_2

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

expect:
  nodes_replaced: 3
  guarantees: [one_remediation_at_a_time, nothing_left_behind]

deadline: "40x node_monitor_grace_period + 2m"
