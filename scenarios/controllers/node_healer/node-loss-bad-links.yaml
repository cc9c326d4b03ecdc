# A worker is lost while the control plane's links drop, delay and repeat packets. Watches break and requests are sent twice, yet the worker
# is replaced exactly once, and no acknowledged write is lost.
#
# yaml-language-server: $schema=../schema.json
name: node-loss-bad-links
behaviours: [N1, O3]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 3

controllers:
  node_healer:
    max_unhealthy: "40%"

workload:
  deployments:
    - name: web
      image: echo
      replicas: 4
      service: web
  traffic:
    - kind: api
      clients: 4
      keys: 8
      every: "0.05x node_monitor_grace_period"

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  # Not etcd_healthy: while the links are bad, healthy members miss an answer now and then.

faults:
  - kind: packet_loss
    at: "2s"
    target: all_control_planes
    from: all_nodes
    chance: "2%"
    duration: "2x node_monitor_grace_period + 1x healer_unhealthy_after"
  - kind: packet_delay
    target: all_control_planes
    from: all_nodes
    delay: "5ms"
    jitter: "4ms"
    duration: "2x node_monitor_grace_period + 1x healer_unhealthy_after"
  - kind: destroy_machine
    after: "1x node_monitor_period"
    target: worker_with_workload

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  recovered_within: "2x floor + 30s"
  nodes_replaced: 1
  # Not controllers_settle: the worker is replaced while the links are still bad, and leaders may change until they are repaired.
  guarantees: [no_acknowledged_write_lost, one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "3x floor + 2m"
