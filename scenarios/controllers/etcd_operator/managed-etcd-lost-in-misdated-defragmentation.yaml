# The operator's clock is an hour ahead when it notes that a member will be silent for its defragmentation. It dies, and that member loses power
# for long. The wrong date excuses the silence no longer than a right one.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-lost-in-misdated-defragmentation
behaviours: [E24, E3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  etcd_operator:
    size: 3

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 4
      every: "1s"

steady_state:
  hold: "5s"
  within: "4m"
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: process_clock_jump
    target: all_control_planes
    process: etcd_operator
    offset: "1h"
    duration: "2x healer_poll_interval + 5s"
  - kind: fragment_etcd
    target: managed_etcd_all
  - kind: kill_at_write
    target: etcd_operator_leader
    process: etcd_operator
  - after: "10ms"
    kind: power_off
    target: worker_1
    duration: "30m"
    until_recovered: true

blast_radius:
  nodes: 5
  roles: [worker, control_plane]

expect:
  recovered_within: "20m"
  guarantees: [no_acknowledged_write_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "40m"
