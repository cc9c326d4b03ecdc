# The owner of an etcd cluster deletes its EtcdBackup: no further backup is taken, and the existing ones stay.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-backups-withdrawn
behaviours: [K7]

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
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "5x healer_poll_interval"
    kind: change_etcd
    target: managed_etcd_all
    backups: false

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
