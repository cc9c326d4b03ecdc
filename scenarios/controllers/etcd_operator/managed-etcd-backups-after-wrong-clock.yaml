# The etcd operator takes a backup while its clock is an hour ahead. When the clock is right again, backups go on at once.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-backups-after-wrong-clock
behaviours: [K3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  etcd_operator:
    size: 1
    backup_every: "2x healer_poll_interval"

steady_state:
  hold: "12x healer_poll_interval + 20s"   # time for several backups
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: process_clock_jump
    target: all_control_planes
    process: etcd_operator
    offset: "1h"
    duration: "3x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
