# A zone is without power for longer than the healer's patience, and its workers come back one after the other. The one that is later gets the
# time to report, and none is replaced.
#
# yaml-language-server: $schema=../schema.json
name: zone-returns-one-by-one
behaviours: [N3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 6
  zones: 3

controllers:
  node_healer:
    max_unhealthy: "50%"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all

faults:
  - at: "2s"
    kind: power_off
    target: worker_0
    duration: "1.5x node_monitor_grace_period + 1.2x healer_unhealthy_after"
  - kind: power_off
    target: worker_1
    duration: "1.7x node_monitor_grace_period + 1.2x healer_unhealthy_after"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  nodes_replaced: 0
  guarantees: [dark_zone_left_alone, fuse_respected, nothing_left_behind]

deadline: "6x node_monitor_grace_period + 2x healer_unhealthy_after + 1m"
