# All members lose their disks while the store is still taking their newest backup. The recovery waits for it.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-lost-during-upload
behaviours: [E16, K1, K3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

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
  - when: etcd_operator:backup_succeeded
    at: "1s"
    kind: backup_store
    target: control_plane_0
    trouble: slow
    delay: "55s"
    duration: "30s"
  - after: "2x healer_poll_interval + 1s"
    kind: reinstall_machine
    target: managed_etcd_all

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
