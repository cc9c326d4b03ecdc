# The owner wants a worker replaced, and every eviction times out. The healer tries for much longer than it would wait for a budget, but
# not for ever: a worker that is lost later is replaced in time.
#
# yaml-language-server: $schema=../schema.json
name: drain-fails-for-good
behaviours: [N8]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer:
    unhealthy_after: "1x healer_poll_interval"

workload:
  deployments:
    - name: web
      image: echo
      replicas: 3

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "1x node_monitor_grace_period"   # the healer rests so long when it starts
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: timed_out
    calls: "create pods/eviction"
    duration: "200x healer_poll_interval"
    until_recovered: true
  - after: "100ms"
    kind: mark_node
    target: worker_0
    mark: replace
  - after: "90x healer_poll_interval"
    kind: destroy_machine
    target: worker_1

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  recovered_within: "120x healer_poll_interval + 20s"
  nodes_replaced: 2
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "300x healer_poll_interval + 2m"
