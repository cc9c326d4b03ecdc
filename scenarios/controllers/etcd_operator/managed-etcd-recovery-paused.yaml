# All members of an etcd cluster lose their disks, and while a backup is being restored the owner pauses the cluster to have a look. The operator
# takes no further step until it may go on, and then finishes what it had begun.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-recovery-paused
behaviours: [E16, E20]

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
    backup_every: "2x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 8
      every: "250ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "6x healer_poll_interval"
    kind: backup_store
    target: control_plane_0
    trouble: slow
    delay: "1x healer_poll_interval + 2s"   # so that the pause comes before the end of the restore
    duration: "14x healer_poll_interval + 10s"
  - after: "1s"
    kind: reinstall_machine
    target: managed_etcd_all
  - when: etcd_operator:recovery_started
    kind: change_etcd
    target: worker_0
    paused: true
  - after: "12x healer_poll_interval"
    kind: change_etcd
    target: worker_0
    paused: false

blast_radius:
  nodes: 5
  roles: [worker, control_plane]

expect:
  recovered_within: "28x healer_poll_interval + 32s"
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
