# Every worker of one zone is away for long, and one of them never comes back. The healer holds still while the zone is away, and replaces that one
# soon after the other has returned.
#
# yaml-language-server: $schema=../schema.json
name: zone-leaves-one-behind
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
    duration: "12x node_monitor_grace_period"
  - kind: destroy_machine
    target: worker_1

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  nodes_replaced: 1
  guarantees: [dark_zone_left_alone, fuse_respected, nothing_left_behind]

deadline: "20x node_monitor_grace_period + 2x healer_unhealthy_after + 1m"
