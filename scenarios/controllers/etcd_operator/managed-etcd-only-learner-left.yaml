# The etcd operator dies after it has tried in vain to give a new member its vote. The two voters lose their disks, and the new one restarts. A
# learner cannot begin a cluster: the next operator finds out that it is one, and restores the backup.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-only-learner-left
behaviours: [E13]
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
    grace: "2x healer_poll_interval"
    backup_every: "60x healer_poll_interval"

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
  - at: "1s"
    kind: etcd_times_out
    target: all_workers
    each_once: true
    duration: "2x healer_poll_interval"
  - after: "1s"
    kind: reinstall_machine
    target: worker_2
  - when: etcd_operator:new_member_added
    at: "2s"
    kind: kill_process
    target: etcd_operator_leader
    process: etcd_operator
  - kind: reinstall_machine
    target: worker_0
  - kind: reinstall_machine
    target: worker_1
  - after: "1s"
    kind: power_off
    target: worker_2
    duration: "10x healer_poll_interval"

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
