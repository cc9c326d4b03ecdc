# The last backup that the operator has written down is dated in the future, since its clock was ahead. It stores more, and then all members
# lose their disks. The newest is restored, whatever the dates say.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-backups-misdated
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
  - at: "1s"
    kind: process_clock_jump
    target: all_control_planes
    process: etcd_operator
    offset: "10m"
    duration: "4x healer_poll_interval"
  - after: "3x healer_poll_interval"
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: conflict
    spare_leases: true
    duration: "7x healer_poll_interval"
  - after: "5x healer_poll_interval"
    kind: reinstall_machine
    target: managed_etcd_all
  - after: "100ms"
    kind: kill_process
    target: all_control_planes
    process: etcd_operator

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "20m"
