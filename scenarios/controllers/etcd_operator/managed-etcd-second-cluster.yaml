# The operator is asked for a second cluster, which is deleted and asked for again under the same name. It comes up both times, though the hosts
# still have the old data, and the first cluster notices nothing.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-second-cluster
behaviours: [E1, E17]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 1

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 2
      every: "0.2x node_monitor_grace_period"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: add_etcd
    target: worker_0
    size: 3
    duration: "2x node_monitor_grace_period + 1x healer_unhealthy_after + 10x healer_poll_interval + 30s"
  - after: "3x node_monitor_grace_period + 1x healer_unhealthy_after + 10x healer_poll_interval + 30s"
    kind: add_etcd
    target: worker_0
    size: 3
    duration: "2x node_monitor_grace_period + 1x healer_unhealthy_after + 10x healer_poll_interval + 30s"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "30m"
