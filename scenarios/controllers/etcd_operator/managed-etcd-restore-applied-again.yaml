# After a restore its owner deletes the EtcdRestore and applies the same file again. The name is the same, but this is another restore, and it runs. So
# does a third, which replaces the second in the middle of its steps.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-applied-again
behaviours: [K9, K11]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

controllers:
  etcd_operator:
    size: 1
    backup_every: "2x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "5x healer_poll_interval"
    kind: restore_etcd
    target: all_workers
  - when: recovered
    at: "5x healer_poll_interval"
    kind: restore_etcd
    target: all_workers
    replace: true
  - when: etcd_operator:recovery_step
    kind: restore_etcd
    target: all_workers
    replace: true

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [nothing_left_behind]

deadline: "15m"
