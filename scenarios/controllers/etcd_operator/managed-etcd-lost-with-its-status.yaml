# All members of an etcd cluster lose their disks, and then its status is emptied. The operator does not take it for a new cluster, and restores its
# backup. When that happens again, two losses later, the restored cluster does not get the identity that it had the first time.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-lost-with-its-status
behaviours: [E16, E23]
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
      keys: 4
      clients: 2
      every: "500ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "4x healer_poll_interval + 1s"
    kind: reinstall_machine
    target: managed_etcd_all
  - after: "1x healer_poll_interval"
    kind: empty_etcd_status
    target: worker_0
  - when: recovered
    at: "4x healer_poll_interval + 1s"
    kind: reinstall_machine
    target: managed_etcd_all
  - when: recovered
    at: "4x healer_poll_interval + 1s"
    kind: reinstall_machine
    target: managed_etcd_all
  - after: "1x healer_poll_interval"
    kind: empty_etcd_status
    target: worker_0

blast_radius:
  nodes: 4
  roles: [worker]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
