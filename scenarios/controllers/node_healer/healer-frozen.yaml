# The leading healer freezes while a worker is lost: another one takes over and replaces the worker once. When the first one resumes, it has
# long lost its lease and does nothing.
#
# yaml-language-server: $schema=../schema.json
name: healer-frozen
behaviours: [N1, O2]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 4

controllers:
  node_healer:
    max_unhealthy: "40%"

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
  - name: loss
    at: "2s"
    kind: power_off
    target: worker_with_workload
  - after: "1x node_monitor_grace_period"
    kind: stop_process
    target: node_healer_leader
    process: node_healer
    duration: "1x healer_unhealthy_after + 2x leader_lease_duration + 4x node_monitor_period"

blast_radius:
  nodes: 2
  roles: [worker, control_plane]

expect:
  detected_within: "1x node_monitor_grace_period + 2x node_monitor_period + 2s"
  recovered_within: "1.25x floor + 2x leader_lease_duration + 30s"
  nodes_replaced: 1
  guarantees: [one_leader_acts, never_below_quorum, controllers_settle, one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "2x floor + 2m"
