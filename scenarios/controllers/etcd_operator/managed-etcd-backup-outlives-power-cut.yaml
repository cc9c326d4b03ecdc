# All members lose their disks, and the host of the backups loses power right afterwards. The backups were synced, so the operator restores one.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-backup-outlives-power-cut
behaviours: [E16]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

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
    kind: reinstall_machine
    target: managed_etcd_all
  - after: "10ms"
    kind: power_off
    target: control_plane_0
    duration: "2s"

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [only_writes_since_snapshot_lost, nothing_left_behind]

deadline: "10m"
