# More workers lose power than the fuse allows, for a long time, and power returns to one of them a little later than to the others. A
# worker that is to be left alone counts as well. Back below the fuse's limit, the healer first waits to see who else returns: no worker is
# replaced.
#
# yaml-language-server: $schema=../schema.json
name: mass-loss-ends-slowly
behaviours: [N2, N3]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  node_healer:
    max_unhealthy: "50%"   # two of five, since shares round down

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all

faults:
  - kind: mark_node
    target: worker_0
    mark: leave_alone
  - at: "2s"
    kind: power_off
    target: worker_0
    duration: "1.5x node_monitor_grace_period + 1.5x healer_unhealthy_after"
  - kind: power_off
    target: worker_1
    duration: "1.5x node_monitor_grace_period + 1.5x healer_unhealthy_after"
  - kind: power_off
    target: worker_2
    duration: "1.9x node_monitor_grace_period + 1.5x healer_unhealthy_after"

blast_radius:
  nodes: 3
  roles: [worker]
  objects: [Node]

expect:
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "6x node_monitor_grace_period + 2x healer_unhealthy_after + 1m"
