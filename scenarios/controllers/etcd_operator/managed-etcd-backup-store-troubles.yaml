# The object store for backups is in turn silent, slow, lying, losing data, full and refusing requests: no existing backup is lost, none is
# counted that does not exist, and etcd itself is not affected.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-backup-store-troubles
behaviours: [K1, K4, K5, K6, K12]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    backup_every: "1x healer_poll_interval"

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
  - at: "1s"
    kind: backup_store
    target: control_plane_0
    trouble: silent
    duration: "3x healer_poll_interval"
  - after: "4x healer_poll_interval"
    kind: backup_store
    target: control_plane_0
    trouble: slow
    delay: "2s"
    duration: "3x healer_poll_interval"
  - after: "4x healer_poll_interval"
    kind: backup_store
    target: control_plane_0
    trouble: lying
    duration: "3x healer_poll_interval"
  - after: "4x healer_poll_interval"
    kind: backup_store
    target: control_plane_0
    trouble: losing
    duration: "3x healer_poll_interval"
  - after: "4x healer_poll_interval"
    kind: backup_store
    target: control_plane_0
    trouble: full
    duration: "3x healer_poll_interval"
  - after: "4x healer_poll_interval"
    kind: backup_store
    target: control_plane_0
    trouble: refusing
    duration: "15x healer_poll_interval"   # until backups have been too old for a long time

blast_radius:
  nodes: 1
  roles: [control_plane]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
