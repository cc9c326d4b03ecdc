# An etcd cluster loses its quorum for a while, and later for good. Its owner's grace period counts from the second loss: only when it is over does the
# operator begin the cluster again.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-quorum-lost-twice
behaviours: [E11, E12, E22]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "8x healer_poll_interval"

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
    kind: partition
    target: managed_etcd_majority
    duration: "4x healer_poll_interval"
  - when: recovered
    at: "2x healer_poll_interval"
    kind: reinstall_machine
    target: managed_etcd_majority

blast_radius:
  nodes: 5
  roles: [worker]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "20m"
