# The store holds a backup of a former cluster with the same name, at a much higher revision. When the only member loses its disk, the cluster's own
# newest backup is restored.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-beside-a-former-backup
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
  - at: "1x healer_poll_interval"
    kind: former_backup
    target: control_plane_0
  - after: "5x healer_poll_interval"
    kind: reinstall_machine
    target: managed_etcd_all

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [only_writes_since_snapshot_lost, nothing_left_behind]

deadline: "10m"
