# One worker is silent for a moment. Much later its whole zone is, and the healer still sees that they went together: it replaces none.
#
# yaml-language-server: $schema=../schema.json
name: zone-away-after-a-hiccup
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
    max_unhealthy: "50%"   # the fuse alone would not stop it

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all

faults:
  - at: "2s"
    kind: power_off
    target: worker_0
    duration: "1.5x node_monitor_grace_period"
  - when: recovered
    at: "2x node_monitor_grace_period"
    kind: power_off
    target: worker_0
    duration: "1.5x node_monitor_grace_period + 1.5x healer_unhealthy_after"
  - kind: power_off
    target: worker_1
    duration: "1.5x node_monitor_grace_period + 1.5x healer_unhealthy_after"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  nodes_replaced: 0
  guarantees: [dark_zone_left_alone, fuse_respected, nothing_left_behind]

deadline: "12x node_monitor_grace_period + 2x healer_unhealthy_after + 2m"
