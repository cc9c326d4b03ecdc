# A worker's replacements fail several times until one lasts, and another healer takes over. A day later the first attempts fail again: the new leader
# has forgotten the old failures, too.
#
# yaml-language-server: $schema=../schema.json
name: failures-forgotten-by-the-next-leader
behaviours: [N7]
drivers: [sim]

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
  within: "4m"
  nodes_ready: all

faults:
  - at: "0s"
    kind: no_new_machines
    target: worker_0
    duration: "10m"
  - after: "2s"
    kind: destroy_machine
    target: worker_0
  - when: recovered
    kind: kill_process
    process: node_healer
    target: node_healer_leader
  - when: recovered
    kind: skip_time
    target: all_nodes
    by: "24h"
  - when: recovered
    kind: no_new_machines
    target: worker_0
    duration: "6m"
  - after: "2s"
    kind: destroy_machine
    target: worker_0

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 2
  guarantees: [nothing_left_behind]

deadline: "1h"
