# All members lose their disks. The one that is restored from a backup serves clients while the operator cannot write its status, and then
# loses its disk, too. The restore begins again, and must go on above the revisions that those clients have seen.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-served-and-lost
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
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    calls: "update etcdclusters/status"
    duration: "30s"
  - after: "20s"
    kind: reinstall_machine
    target: all_workers

blast_radius:
  nodes: 5
  roles: [worker, control_plane]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "30m"
