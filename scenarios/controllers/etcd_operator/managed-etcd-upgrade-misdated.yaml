# The next release is asked for while the operator's clock is an hour ahead and no backup can be stored. Once both are right again, the next
# backup lets the upgrade begin.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-upgrade-misdated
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
    kind: backup_store
    target: control_plane_0
    trouble: refusing
    duration: "6x healer_poll_interval"
  - after: "1s"
    kind: process_clock_jump
    target: all_control_planes
    process: etcd_operator
    offset: "1h"
    duration: "3x healer_poll_interval"
  - after: "1s"
    kind: change_etcd
    target: managed_etcd_all
    version: next

blast_radius:
  nodes: 4
  roles: [worker, control_plane]

expect:
  guarantees: [upgrade_in_order, no_acknowledged_write_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
