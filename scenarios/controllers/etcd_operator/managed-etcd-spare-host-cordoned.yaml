# A member's machine is off for minutes while one of two spare workers is cordoned. The new member goes to the other one.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-spare-host-cordoned
behaviours: [E6]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3

steady_state:
  hold: "5s"
  within: "4m"
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: drain_node
    target: worker_3
    duration: "10m"
    until_recovered: true
  - after: "1s"
    kind: power_off
    target: worker_0
    duration: "3m"

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Node, Pod]

expect:
  recovered_within: "2m"
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
