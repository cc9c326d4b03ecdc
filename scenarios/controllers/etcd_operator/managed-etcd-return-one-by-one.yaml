# Two of three members of an etcd cluster lose power, and one comes back later than the other. Its time to return is counted from when there
# is a quorum again: no member is replaced for its silence before that.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-return-one-by-one
behaviours: [E12, E15]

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
    target: worker_0
    duration: "9x healer_poll_interval"
  - after: "100ms"
    kind: power_off
    target: worker_1
    duration: "6x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
