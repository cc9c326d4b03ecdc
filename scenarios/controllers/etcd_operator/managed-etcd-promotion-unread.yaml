# The etcd operator gives a new member its vote, and dies before it can write that down. The two other members lose their disks. For longer than the
# grace period the next operator cannot read whom it had begun to promote: it restores no backup meanwhile, and then begins the cluster again from the
# new member.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-promotion-unread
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
      clients: 2
      every: "1s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: reinstall_machine
    target: worker_2
  - when: etcd_operator:new_member_added
    kind: kill_at_write
    target: etcd_operator_leader
    process: etcd_operator
    write: 3   # the first after the promotion
    write_is: lost
  - kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    calls: "get configmaps"
    duration: "8x healer_poll_interval + 5s"
  - kind: reinstall_machine
    target: worker_0
  - kind: reinstall_machine
    target: worker_1

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
