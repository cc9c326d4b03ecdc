# The clock on the etcd leader's host is an hour ahead for a while, then the clock on the host of API server and operator: no member is
# given up, nothing is restarted, and backups continue when the clock is right again.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-clock-jump
behaviours: [E22, K3, K4]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "3x healer_poll_interval"
    backup_every: "2x healer_poll_interval + 1s"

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
  - at: "2s"
    kind: clock_jump
    target: managed_etcd_leader
    offset: "1h"
    duration: "4x healer_poll_interval"
  - after: "6x healer_poll_interval"
    kind: clock_jump
    target: control_plane_0
    offset: "10m"
    duration: "4x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker, control_plane]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
