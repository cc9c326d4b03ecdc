# A worker returns empty, and the workload's disruption budget can spare no pod. The spreader leaves every pod where it is, and reports no
# move.
#
# yaml-language-server: $schema=../schema.json
name: budget-allows-no-move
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
      available_min: 6

steady_state:
  hold: "4x healer_poll_interval + 5s"   # time for the spreader to move pods
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all

faults:
  - at: "2s"
    kind: power_off
    target: worker_with_workload
    duration: "1.5x node_monitor_grace_period + 1x toleration"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [disruption_budget_kept, nothing_left_behind]

deadline: "2x toleration + 12x healer_poll_interval + 3m"
