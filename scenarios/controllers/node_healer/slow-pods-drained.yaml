# A sound worker is to be replaced, and its pods take their time to end. Its machine stays until they have.
#
# yaml-language-server: $schema=../schema.json
name: slow-pods-drained
behaviours: [N1, N2, N8, N12]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer:
    max_unhealthy: "30%"   # none of three, rounded down; but one may always be replaced

workload:
  deployments:
    - name: web
      image: echo
      replicas: 8
      slow_to_end: true
      service: web

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all

faults:
  - at: "1x node_monitor_grace_period"   # the healer waits this long after it starts
    kind: mark_node
    target: worker_with_workload
    mark: replace

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Node]

probes:
  - name: web
    kind: http
    service: web
    interval: "250ms"
    timeout: "1s"

expect:
  decided_within: "2x healer_poll_interval + 5s"
  recovered_within: "1x machine_provision_delay + 1x healer_poll_interval + 1x termination_grace_period + 40s"
  downtime_max:
    web: "5s"
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "2x machine_provision_delay + 2m"
