# A silent worker comes back when its replacement has been ordered, and its machine cannot be deleted yet. It serves again, so it is drained before it
# goes.
#
# yaml-language-server: $schema=../schema.json
name: worker-returns-too-late
behaviours: [N1, N10]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer:
    unhealthy_after: "3m"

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
  - at: "2s"
    kind: stop_process
    process: kubelet
    target: worker_0
    duration: "1x node_monitor_grace_period + 3m + 15s"

mishaps:
  - process: node_healer
    call: "DELETE /v1/machines/*"
    how: failing
    duration: "60s"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 1
  guarantees: [nothing_left_behind]

deadline: "15m"
