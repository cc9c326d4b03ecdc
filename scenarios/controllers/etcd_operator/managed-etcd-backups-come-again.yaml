# The object store refuses all requests for several periods, twice. Each time the operator says that its backups are too old, and takes that
# back when they come again.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-backups-come-again
behaviours: [K3, K5]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3
    backup_every: "2x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 2
      every: "2s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: backup_store
    target: control_plane_0
    trouble: refusing
    duration: "8x healer_poll_interval"
  - after: "16x healer_poll_interval + 90s"
    kind: backup_store
    target: control_plane_0
    trouble: refusing
    duration: "8x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [control_plane]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
