# The only member of an etcd cluster is cut off for much longer than a silent member is tolerated. It has the only copy of the data, so it
# is not replaced, and continues when it is back.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-sole-member
behaviours: [E18, E14]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 1
    auto_recover: true
    grace: "2x healer_poll_interval"
    backup_every: "2x healer_poll_interval + 1s"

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
    target: managed_etcd_all
    duration: "14x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
