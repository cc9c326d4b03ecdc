# The owner wants a worker replaced, and the healer ends before it could drain it. The next one comes only when the time for a drain is over,
# and still evicts the pods before the machine goes.
#
# yaml-language-server: $schema=../schema.json
name: drain-waits-for-a-healer
behaviours: [N8]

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
      replicas: 4
      service: web

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "1x node_monitor_grace_period"
    kind: machines_locked
    target: any_node
    duration: "2x node_monitor_grace_period"
  - after: "100ms"
    kind: mark_node
    target: worker_with_workload
    mark: replace
  - when: node_healer:remediation_started
    at: "1s"
    kind: kill_process
    target: all_control_planes
    process: node_healer
    duration: "1x healer_unhealthy_after"

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]
  objects: [Node, Pod]

expect:
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "5x healer_unhealthy_after + 3m"
