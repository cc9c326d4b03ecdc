# While a restore is under way, the etcd operator cannot read its cluster for a moment. The restore goes on, and is reported as finished.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-unwatched
behaviours: [K9]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  etcd_operator:
    size: 1
    backup_every: "6x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: restore_etcd
    target: managed_etcd_all
  - when: "etcd_operator:recovery_step:restore"
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    calls: "get etcdclusters"
    duration: "1x healer_poll_interval"

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  recovered_within: "6x healer_poll_interval + 30s"
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
