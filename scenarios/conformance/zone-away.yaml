# Every worker of one zone falls silent at the same moment, for longer than the healer waits for a lost worker. That is a room or a switch,
# not several broken machines: none is replaced, and all are back when the zone is.
#
# yaml-language-server: $schema=../schema.json
name: zone-away
behaviours: [N3]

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
  within: "2m"
  nodes_ready: all
  etcd_healthy: all

faults:
  - at: "2s"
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

deadline: "6x node_monitor_grace_period + 2x healer_unhealthy_after + 1m"
