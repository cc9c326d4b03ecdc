# A replacement joins and is destroyed while no healer runs. The next healer finds a Node that will never be Ready, and replaces that one in turn.
#
# yaml-language-server: $schema=../schema.json
name: replacement-joins-and-dies-unwatched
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
    kind: destroy_machine
    target: worker_0
  - when: node_healer:machine_created
    at: "100ms"
    kind: stop_process
    target: all_control_planes
    process: node_healer
    duration: "1x machine_provision_delay + 3x node_monitor_grace_period"
  - after: "1x machine_provision_delay + 0.5x node_monitor_grace_period"
    kind: destroy_machine
    target: new_worker

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [one_remediation_at_a_time, nothing_left_behind]

deadline: "20m"
