# Two of three hosts of an etcd cluster lose power for a while and return with their data: the operator notices the loss, nothing is
# destroyed, and the same members continue.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-quorum-returns
behaviours: [E11, E12, E22]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 8
      every: "250ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: power_off
    target: managed_etcd_majority
    duration: "6x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
