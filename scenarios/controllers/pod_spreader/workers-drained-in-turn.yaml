# Two workers are drained, the second when the pods of the first have come back: the pod spreader refills the second as quickly as the
# first. Pods that it has moved before are not mistaken for pods that the scheduler keeps putting back.
#
# yaml-language-server: $schema=../schema.json
name: workers-drained-in-turn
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
    kind: drain_node
    target: worker_with_workload
    duration: "1x healer_poll_interval"   # shorter than `hold`, which the spreader needs afterwards
  - when: recovered
    at: "2s"
    kind: drain_node
    target: worker_with_workload
    duration: "1x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker]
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

deadline: "6x healer_poll_interval + 3m"
