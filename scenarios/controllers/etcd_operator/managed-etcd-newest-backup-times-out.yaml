# The only member loses its disk, and the first request for the newest backup gets no answer. That backup is not damaged: the operator asks again, and
# does not settle for an older one.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-newest-backup-times-out
behaviours: [E16, K1, K3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  etcd_operator:
    size: 1
    auto_recover: true
    grace: "3x healer_poll_interval"
    backup_every: "2x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 2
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

mishaps:
  - process: etcd_operator
    call: "GET /backups/*.db"
    at: "6x healer_poll_interval"
    how: timed_out

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [only_writes_since_snapshot_lost, nothing_left_behind]

deadline: "10m"
