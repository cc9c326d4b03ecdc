# A backup is restored to a new cluster under another name, while the original cluster keeps serving and loses nothing.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-copy
behaviours: [K9, K11]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 6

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
  - at: "2s"
    kind: restore_etcd
    target: managed_etcd_all
    into: copy

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
