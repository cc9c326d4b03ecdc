# A restore is asked for while each different call of the operator fails once. It is carried out all the same, and says so.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-at-second-tries
behaviours: [K9]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  etcd_operator:
    size: 1
    backup_every: "2x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 2
      every: "250ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "3x healer_poll_interval"
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    each_once: true
    spare_leases: true
    duration: "20x healer_poll_interval"
    until_recovered: true
  - after: "10ms"
    kind: restore_etcd
    target: managed_etcd_all

blast_radius:
  nodes: 2
  roles: [control_plane, worker]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
