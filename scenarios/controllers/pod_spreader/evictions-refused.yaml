# A drained worker returns to service while the spreader's evictions are refused. It reports no move that did not take place, and evens the
# workload out as soon as it can.
#
# yaml-language-server: $schema=../schema.json
name: evictions-refused
behaviours: [N8]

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
      available_min: 5
      service: web

steady_state:
  hold: "4x healer_poll_interval + 5s"   # time for the spreader to move pods
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all

faults:
  - at: "2s"
    kind: disturb_calls
    target: pod_spreader_leader
    process: pod_spreader
    how: conflict
    spare_leases: true
    duration: "6x healer_poll_interval"
  - kind: drain_node
    target: worker_with_workload
    duration: "1x healer_poll_interval"   # shorter than `hold`, which the spreader needs afterwards

blast_radius:
  nodes: 2
  roles: [worker, control_plane]
  objects: [Pod]

probes:
  - name: web
    kind: http
    service: web
    interval: "250ms"
    timeout: "1s"

expect:
  downtime_max:
    web: "5s"
  guarantees: [disruption_budget_kept, workload_spread, nothing_left_behind]

deadline: "12x healer_poll_interval + 3m"
