# The owner of a cluster wants a worker replaced, and changes his mind while every call to the machine provider fails. One of them has made the
# new machine all the same: the healer asks, and leaves no machine too many.
#
# yaml-language-server: $schema=../schema.json
name: replacement-called-off-too-late
behaviours: [N1, N7]
drivers: [sim]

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

faults:
  - at: "1x node_monitor_grace_period"   # the healer rests so long when it starts
    kind: machines_locked
    target: any_node
    duration: "11s"
  - after: "100ms"
    kind: mark_node
    target: worker_0
    mark: replace
    duration: "2x node_monitor_grace_period"
  - after: "11s"
    kind: machines_unreliable
    target: any_node
    chance: "100%"
    duration: "3x node_monitor_grace_period"

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]
  objects: [Node]

expect:
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "2x healer_unhealthy_after + 10m"
