# The owner of an etcd cluster asks for a restore while the object store returns damaged backups. Nothing is stopped until a backup has been
# read and found intact; then the restore continues by itself.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-unreadable
behaviours: [K9, K10]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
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
  - at: "3x healer_poll_interval"
    kind: backup_store
    target: control_plane_0
    trouble: lying
    duration: "4x healer_poll_interval + 10s"
  - after: "1x healer_poll_interval"
    kind: restore_etcd
    target: managed_etcd_all

blast_radius:
  nodes: 4
  roles: [worker, control_plane]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
