# The answer to the order of a machine is lost. The second order finds the name taken, and the lookup of that machine's owner fails. The healer asks
# again, and orders no other.
#
# yaml-language-server: $schema=../schema.json
name: order-unanswered-and-unread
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
  within: "4m"
  nodes_ready: all

faults:
  - at: "2s"
    kind: destroy_machine
    target: worker_0

mishaps:
  - process: node_healer
    call: "POST /v1/machines"
    at: "1s"
    how: answer_lost
  - process: node_healer
    call: "GET /v1/machines/worker-1-*"
    at: "1s"
    how: failing

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, nothing_left_behind]

deadline: "15m"
