# While all workers of one zone are away, a worker of another zone is lost. It is replaced without waiting for that zone.
#
# yaml-language-server: $schema=../schema.json
name: zone-away-beside-a-loss
behaviours: [N3]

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
  within: "2m"
  nodes_ready: all
  etcd_healthy: all

faults:
  - at: "2s"
    kind: power_off
    target: worker_0
    duration: "8x node_monitor_grace_period + 2x healer_unhealthy_after + 2m"
  - kind: power_off
    target: worker_1
    duration: "8x node_monitor_grace_period + 2x healer_unhealthy_after + 2m"
  - after: "2x node_monitor_grace_period"
    kind: destroy_machine
    target: worker_2

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  nodes_replaced: 1
  guarantees: [dark_zone_left_alone, fuse_respected, nothing_left_behind]

deadline: "14x node_monitor_grace_period + 3x healer_unhealthy_after + 4m"
