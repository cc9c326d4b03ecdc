# Backups are stored while the operator cannot write them down, and then all members lose their disks. The newest backup in the store is
# restored, counted or not.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-backups-uncounted
behaviours: [E16, K1, K3]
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
    kind: reinstall_machine
    target: managed_etcd_all

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "20m"
