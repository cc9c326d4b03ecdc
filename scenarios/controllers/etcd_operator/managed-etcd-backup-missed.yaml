# The object store refuses all requests just when an infrequent backup is due. The operator retries at intervals and makes up for the backup
# within a minute of the store's return, not when the next one is due.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-backup-missed
behaviours: [K3, K5]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    backup_every: "30x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 8
      every: "250ms"

steady_state:
  hold: "10x healer_poll_interval"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "20x healer_poll_interval"
    kind: backup_store
    target: control_plane_0
    trouble: refusing
    duration: "12x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [control_plane]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
