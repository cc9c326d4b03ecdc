# The owner of a lost worker asks to leave it alone when its replacement has begun, but nothing could be done yet. The healer heeds that: the worker
# keeps its machine, and is back later.
#
# yaml-language-server: $schema=../schema.json
name: worker-spared-halfway
behaviours: [N1]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all

faults:
  - name: cut
    at: "2s"
    kind: power_off
    target: worker_0
    duration: "3x node_monitor_grace_period + 2.5x healer_unhealthy_after"
  - at: "1x node_monitor_grace_period"
    kind: machines_locked
    target: control_plane_0
    duration: "1x node_monitor_grace_period + 1.5x healer_unhealthy_after"
  - at: "2x node_monitor_grace_period + 1.2x healer_unhealthy_after"
    kind: mark_node
    target: same_as_cut
    mark: leave_alone
    duration: "2x node_monitor_grace_period + 1.5x healer_unhealthy_after"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "10x node_monitor_grace_period + 5x healer_unhealthy_after + 2m"
