# The machines of two of three members are destroyed, and the node healer replaces them. The operator does not wait for hosts that no longer
# exist: it rebuilds the cluster from the third member.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-hosts-removed
behaviours: [E12, E13]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  node_healer:
    max_unhealthy: 2
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "3x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 4
      every: "1s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: destroy_machine
    target: managed_etcd_majority

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  nodes_replaced: 2
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "20m"
