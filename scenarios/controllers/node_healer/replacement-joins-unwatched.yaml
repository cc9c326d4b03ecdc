# All healers are down from the order of a new machine until long after it should have joined. It has joined, so the next healer finishes the
# replacement and does not call it a failure.
#
# yaml-language-server: $schema=../schema.json
name: replacement-joins-unwatched
behaviours: [N1]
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
  - at: "2s"
    kind: destroy_machine
    target: worker_0
  - when: node_healer:machine_created
    at: "1s"
    kind: kill_process
    target: all_control_planes
    process: node_healer
    duration: "1.2x healer_never_joined_after"
  - when: recovered
    at: "1.2x healer_never_joined_after + 6m"
    kind: destroy_machine
    target: worker_1

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 2
  guarantees: [one_remediation_at_a_time, nothing_left_behind]

deadline: "1h"
