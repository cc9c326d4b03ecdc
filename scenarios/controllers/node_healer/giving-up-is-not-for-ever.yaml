# Replacements of a worker join and are lost again, until the healer gives up. An hour after the last one joined, these failures no longer count, and it
# tries again.
#
# yaml-language-server: $schema=../schema.json
name: giving-up-is-not-for-ever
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
  - when: node_healer:remediation_finished
    kind: destroy_machine
    target: worker_0
  - when: node_healer:remediation_finished
    kind: destroy_machine
    target: worker_0
  - when: node_healer:remediation_finished
    kind: destroy_machine
    target: worker_0
  - when: node_healer:remediation_finished
    kind: destroy_machine
    target: worker_0
  - when: node_healer:remediation_finished
    kind: destroy_machine
    target: worker_0
  - when: node_healer:remediation_finished
    at: "30m"
    kind: destroy_machine
    target: worker_0

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  nodes_replaced: 7
  guarantees: [nothing_left_behind]

deadline: "1h40m"
