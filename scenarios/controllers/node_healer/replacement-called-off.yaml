# The owner of a cluster wants a worker replaced while no machine can be had, and then changes his mind: the worker stays, and pods may run on it as before.
#
# yaml-language-server: $schema=../schema.json
name: replacement-called-off
behaviours: [N1]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 6
      service: web

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all

faults:
  - at: "1x node_monitor_grace_period"   # the healer rests so long when it starts
    kind: machines_locked
    target: any_node
    duration: "1x healer_unhealthy_after"
  - after: "1s"
    kind: mark_node
    target: worker_with_workload
    mark: replace
    duration: "0.5x healer_unhealthy_after"

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]
  objects: [Node]

expect:
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "2x healer_unhealthy_after + 2m"
