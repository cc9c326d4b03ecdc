# The workers of one zone are lost one after the other while the healer's watches are silent, so that it hears of both at once. It does not take
# that for an outage of the zone: both are replaced.
#
# yaml-language-server: $schema=../schema.json
name: zone-dies-unheard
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
  within: "4m"
  nodes_ready: all

faults:
  - at: "2s"
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: events_stop
    duration: "5x node_monitor_grace_period"
  - after: "10ms"
    kind: power_off
    target: worker_0
  - after: "3x node_monitor_grace_period"
    kind: power_off
    target: worker_1

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 2
  guarantees: [one_remediation_at_a_time, dark_zone_left_alone, fuse_respected, nothing_left_behind]

deadline: "15x node_monitor_grace_period + 4x healer_unhealthy_after + 2m"
