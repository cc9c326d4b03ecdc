# A member of a paused etcd cluster is away for a long time. Backups continue on schedule, taken from the other members.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-backup-source
behaviours: [K2, K3, E20]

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
  - at: "2s"
    kind: change_etcd
    target: managed_etcd_all
    paused: true
  - after: "2x healer_poll_interval"
    kind: power_off
    target: managed_etcd_leader
    duration: "15x healer_poll_interval + 30s"
  - after: "15x healer_poll_interval + 40s"
    kind: change_etcd
    target: managed_etcd_all
    paused: false

blast_radius:
  nodes: 5
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
