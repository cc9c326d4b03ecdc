# A backup is restored from a store that answers slowly. The first member is silent until it has fetched the backup, and the operator waits
# for it.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-from-slow-store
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
    backup_every: "6x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: backup_store
    target: control_plane_0
    trouble: slow
    delay: "3s"
    duration: "30x healer_poll_interval"
    until_recovered: true
  - after: "100ms"
    kind: restore_etcd
    target: managed_etcd_all

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  recovered_within: "6x healer_poll_interval + 30s"
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
