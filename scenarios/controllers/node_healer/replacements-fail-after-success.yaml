# A worker is replaced. Soon its replacement is lost, too, while no new machine comes up for some minutes. Each attempt that fails counts once,
# so the healer has attempts left when there are machines again.
#
# yaml-language-server: $schema=../schema.json
name: replacements-fail-after-success
behaviours: [N7]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer:
    never_joined_after: "1.5x machine_provision_delay"

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all

faults:
  - at: "2s"
    kind: destroy_machine
    target: worker_0
  - when: recovered
    kind: no_new_machines
    target: worker_0
    duration: "6m"
  - after: "2s"
    kind: destroy_machine
    target: worker_0

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  nodes_replaced: 2
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "25m"
