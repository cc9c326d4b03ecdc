# All members lose their disks, and the newest backup has rotted since it was verified. The operator restores the one before it.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-newest-backup-damaged
behaviours: [E16, K1, K3]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  etcd_operator:
    size: 1
    auto_recover: true
    grace: "3x healer_poll_interval"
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
  - at: "6x healer_poll_interval + 1s"
    kind: damage_backup
    target: control_plane_0
    duration: "40x healer_poll_interval + 5m"
    until_recovered: true
  - after: "10ms"
    kind: reinstall_machine
    target: managed_etcd_all

blast_radius:
  nodes: 2
  roles: [control_plane, worker]

expect:
  recovered_within: "20x healer_poll_interval + 3m"
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "30m"
