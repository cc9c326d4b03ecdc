# All members lose their disks, and so does the one that is restored from a backup, just before it serves. The restore begins again. When the
# cluster is whole, all disks are lost once more.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-set-back
behaviours: [E16, K1]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "3x healer_poll_interval"
    backup_every: "2x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 4
      every: "1s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "6x healer_poll_interval + 1s"
    kind: reinstall_machine
    target: managed_etcd_all
  - when: etcd_operator:recovery_step:restart
    kind: reinstall_machine
    target: all_workers
  - when: recovered
    at: "6x healer_poll_interval"
    kind: reinstall_machine
    target: managed_etcd_all

blast_radius:
  nodes: 4
  roles: [worker]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "30m"
