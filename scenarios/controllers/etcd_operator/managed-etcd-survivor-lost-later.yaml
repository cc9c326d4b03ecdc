# Two of three members of an etcd cluster lose their disks, and so does the third when it already serves the new cluster alone. Its pod, which
# never restarts, fails; the operator gives this recovery up, and restores a backup.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-survivor-lost-later
behaviours: [E13, E16]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "2x healer_poll_interval"
    backup_every: "2x healer_poll_interval + 1s"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 4
      every: "500ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: reinstall_machine
    target: worker_0
  - after: "100ms"
    kind: reinstall_machine
    target: worker_1
  - when: etcd_operator:recovery_step:bump
    kind: reinstall_machine
    target: worker_2

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
