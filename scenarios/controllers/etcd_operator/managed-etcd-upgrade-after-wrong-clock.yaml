# The etcd operator takes a backup while its clock is ahead. Then the store refuses backups, and an upgrade is asked for. The date of the old
# backup lies after that request, and the operator waits for a new one all the same.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-upgrade-after-wrong-clock
behaviours: [U15, K1]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3
    backup_every: "60x healer_poll_interval"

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
  - at: "2s"
    kind: process_clock_jump
    target: all_control_planes
    process: etcd_operator
    offset: "12m"   # the store refuses a clock that is 15 minutes off
    duration: "4x healer_poll_interval"
  - after: "3x healer_poll_interval"
    kind: backup_store
    target: control_plane_0
    trouble: refusing
    duration: "4x healer_poll_interval + 10s"
  - after: "2x healer_poll_interval"
    kind: change_etcd
    target: managed_etcd_all
    version: next

blast_radius:
  nodes: 4
  roles: [worker, control_plane]

expect:
  guarantees: [upgrade_in_order, no_acknowledged_write_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
