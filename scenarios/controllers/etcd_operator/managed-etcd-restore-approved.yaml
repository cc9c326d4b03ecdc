# The only member of an etcd cluster loses its disk, and no backup is restored until its owner approves. Then the operator fails once to read the
# keys of the store. That says nothing about a backup: it tries again, and restores the newest one.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-approved
behaviours: [E13, E16]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  etcd_operator:
    size: 1
    grace: "1x healer_poll_interval"
    backup_every: "12x healer_poll_interval + 10s"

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
  - when: etcd_operator:backup_succeeded
    at: "2s"
    kind: reinstall_machine
    target: managed_etcd_all
  - after: "7x healer_poll_interval + 5s"   # the grace period, and enough time for a mistake to show
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    calls: "get secrets"
    skip: 2   # those for the list of backups
    times: 1
    duration: "3x healer_poll_interval"
  - after: "100ms"
    kind: change_etcd
    target: worker_0
    approve: true

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
