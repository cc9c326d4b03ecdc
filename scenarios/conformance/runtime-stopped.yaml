# The container runtime of a worker ends and comes back before the node counts as lost: containers keep running without it, and users notice
# nothing.
#
# yaml-language-server: $schema=../schema.json
name: runtime-stopped
behaviours: [N1]
drivers: [sim, kind, remote]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 3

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
  probe_success: "100%"

faults:
  - at: "2s"
    kind: runtime_stopped
    target: worker_with_workload
    duration: "20s"

blast_radius:
  nodes: 1
  roles: [worker]

stop_when:
  api_down: "2m"

probes:
  - name: web
    kind: http
    service: web
    interval: "250ms"
    timeout: "1s"

expect:
  downtime_max:
    web: "2s"
  guarantees: [nothing_left_behind]

deadline: "8x node_monitor_grace_period + 1m"
