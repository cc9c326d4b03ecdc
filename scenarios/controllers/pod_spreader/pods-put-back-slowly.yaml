# The pod spreader moves a pod towards a worker that pods are to avoid. The scheduler hangs for a while, and then puts it back. The spreader
# remembers the move all that time, and leaves the workload alone.
#
# yaml-language-server: $schema=../schema.json
name: pods-put-back-slowly
behaviours: [N8]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  pod_spreader: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 6
      service: web

steady_state:
  hold: "4x healer_poll_interval + 5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all

faults:
  - name: avoided
    at: "2s"
    kind: avoid_node
    target: worker_with_workload
    duration: "20x healer_poll_interval"
  - after: "100ms"
    kind: drain_node
    target: same_as_avoided
    duration: "3x healer_poll_interval"
  - after: "2x healer_poll_interval"
    kind: stop_process
    target: all_control_planes
    process: kube_scheduler
    duration: "4x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]
  objects: [Node, Pod]

expect:
  guarantees: [workload_spread, nothing_left_behind]

deadline: "150x healer_poll_interval + 3m"
