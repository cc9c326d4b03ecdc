# All members lose their disks while the store cannot list the backups, of which the newest are not written down. The operator waits for the
# list instead of restoring an older one.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-backups-unlisted
behaviours: [E16, K1]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "3x healer_poll_interval"
    backup_every: "2x healer_poll_interval"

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
  - at: "5x healer_poll_interval"
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: conflict
    spare_leases: true
    duration: "8x healer_poll_interval"
  - after: "6x healer_poll_interval"
    kind: backup_store
    target: control_plane_0
    trouble: unlisted
    duration: "15x healer_poll_interval"
  - after: "10ms"
    kind: reinstall_machine
    target: managed_etcd_all

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "20m"
