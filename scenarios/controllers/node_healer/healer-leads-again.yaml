# A healer loses the lead while it waits for a new machine, and another one finishes that replacement. Much later the first leads again. It
# remembers nothing of its old wait, and gives the next machine its full time.
#
# yaml-language-server: $schema=../schema.json
name: healer-leads-again
behaviours: [N7]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 3

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all

faults:
  - at: "1x node_monitor_grace_period"
    kind: machines_late
    target: any_node
    duration: "4x node_monitor_grace_period"
  - after: "100ms"
    kind: destroy_machine
    target: worker_0
  - when: node_healer:machine_created
    at: "1x healer_poll_interval"
    kind: stop_process
    target: node_healer_leader
    process: node_healer
    duration: "2x leader_lease_duration"
  - when: recovered
    at: "1x healer_never_joined_after"
    kind: stop_process
    target: node_healer_leader
    process: node_healer
    duration: "2x leader_lease_duration"
  - after: "4x leader_lease_duration"
    kind: destroy_machine
    target: worker_1

blast_radius:
  nodes: 5
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 2
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "20x node_monitor_grace_period + 2x healer_never_joined_after + 2m"
