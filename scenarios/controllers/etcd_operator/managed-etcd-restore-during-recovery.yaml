# Its owner asks for a restore while the operator repairs a lost quorum. The restore waits for that, and is carried out afterwards.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-during-recovery
behaviours: [E16, K1, K3]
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
  - at: "5x healer_poll_interval"
    kind: reinstall_machine
    target: managed_etcd_majority
  - when: etcd_operator:recovery_started
    kind: restore_etcd
    target: all_workers

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [nothing_left_behind]

deadline: "20m"
