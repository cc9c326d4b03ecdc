# The workers of one zone are lost one after the other. Each is a broken machine, not a room or a switch that comes back: both are replaced.
#
# yaml-language-server: $schema=../schema.json
name: zone-dies-slowly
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
  - after: "2x node_monitor_grace_period"
    kind: power_off
    target: worker_1

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  nodes_replaced: 2
  guarantees: [dark_zone_left_alone, fuse_respected, one_remediation_at_a_time, nothing_left_behind]

deadline: "10x node_monitor_grace_period + 4x healer_unhealthy_after + 2m"
