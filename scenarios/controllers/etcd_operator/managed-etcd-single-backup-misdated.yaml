# A single backup fails while the store refuses it and the operator's clock is an hour ahead. It is tried again soon after both are mended, and not in
# an hour.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-single-backup-misdated
behaviours: [K1, E22]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

controllers:
  etcd_operator:
    size: 1
    backup_every: "1m"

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
    duration: "15s"
  - kind: process_clock_jump
    target: all_control_planes
    process: etcd_operator
    offset: "1h"
    duration: "10s"
  - after: "1s"
    kind: back_up_etcd
    target: worker_0
    duration: "2m + 6x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker, control_plane]

expect:
  guarantees: [nothing_left_behind]

deadline: "15m"
