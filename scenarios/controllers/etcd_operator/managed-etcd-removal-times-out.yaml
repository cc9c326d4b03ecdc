# A member's machine and its Node are gone, and the call that removes the member gets no answer and has no effect. The operator calls again:
# once it has forgotten a member without a Node, nothing would remind it of that voter.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-removal-times-out
behaviours: [E6]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  node_healer: {}
  etcd_operator:
    size: 3

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - name: loss
    at: "2s"
    kind: destroy_machine
    target: managed_etcd_follower
  - after: "1s"
    kind: delete_node
    target: same_as_loss

mishaps:
  - process: etcd_operator
    call: "POST /v3/cluster/member/remove"
    how: timed_out

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Node]

expect:
  guarantees: [no_healthy_voter_removed]

deadline: "15m"
