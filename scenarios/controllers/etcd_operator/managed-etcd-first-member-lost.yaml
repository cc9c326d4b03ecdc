# A second cluster is asked for just when the worker has died that would carry its first member. Once that Node is deleted, the cluster begins elsewhere.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-first-member-lost
behaviours: [E2]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  etcd_operator:
    size: 3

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
  - name: loss
    at: "2s"
    kind: power_off
    target: worker_0
    duration: "5x node_monitor_grace_period + 1x healer_unhealthy_after + 6x healer_poll_interval + 20s"
  - after: "10ms"
    kind: add_etcd
    target: worker_0
    duration: "4x node_monitor_grace_period + 1x healer_unhealthy_after + 6x healer_poll_interval + 20s"
  - after: "1.5x node_monitor_grace_period"
    kind: delete_node
    target: same_as_loss

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Node]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "30m"
