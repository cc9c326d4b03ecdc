# The etcd operator defragments a member while its clock is an hour ahead. When the clock is right again, the other members follow.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-defragmented-after-wrong-clock
behaviours: [E24]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3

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
    offset: "1h"
    duration: "2x healer_poll_interval + 2s"
  - after: "1s"
    kind: fragment_etcd
    target: managed_etcd_all
  - after: "20x healer_poll_interval + 30s"
    kind: change_etcd
    target: worker_0
    size: 3

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
