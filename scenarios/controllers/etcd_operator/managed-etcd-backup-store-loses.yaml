# For a while, the object store loses what it has acknowledged; then all members lose their disks. Backups from that time were never
# counted, so the cluster is restored from the newest one that really exists.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-backup-store-loses
behaviours: [K1, K5, E16]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "3x healer_poll_interval"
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
  - at: "2x healer_poll_interval"
    kind: backup_store
    target: control_plane_0
    trouble: losing
    duration: "5x healer_poll_interval"
  - after: "5x healer_poll_interval + 500ms"
    kind: reinstall_machine
    target: managed_etcd_all

blast_radius:
  nodes: 4
  roles: [worker, control_plane]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
