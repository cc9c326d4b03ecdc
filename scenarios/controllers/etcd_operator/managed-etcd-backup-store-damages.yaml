# For a while, the object store damages what it is given. No backup of that time is counted, and none is left for somebody who needs one in a
# hurry: whoever restored it would lose everything.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-backup-store-damages
behaviours: [K1, K6]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    backup_every: "2x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 8
      every: "250ms"

steady_state:
  hold: "2x healer_poll_interval + 5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: backup_store
    target: control_plane_0
    trouble: damaging
    duration: "4x healer_poll_interval + 5s"

blast_radius:
  nodes: 1
  roles: [control_plane]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
