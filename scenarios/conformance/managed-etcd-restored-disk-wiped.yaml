# A restored member loses its disk after its revision was raised, while its first pod is still there. No client sees a revision go back.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restored-disk-wiped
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
    backup_every: "60x healer_poll_interval"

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
  - at: "3x healer_poll_interval"
    kind: restore_etcd
    target: managed_etcd_all
  - when: etcd_operator:recovery_step:restart
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    calls: "delete pods"
    duration: "6x healer_poll_interval"
  - after: "1s"
    kind: reinstall_machine
    target: worker_0

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
