# A control-plane machine is away for longer than the node healer tolerates from a worker. The healer only creates workers, and replacing
# this machine with one would cost etcd a member: it leaves the machine alone, and the cluster is whole when power returns.
#
# yaml-language-server: $schema=../schema.json
name: control-plane-node-not-replaced
behaviours: [N4]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 3

controllers:
  node_healer:
    max_unhealthy: "40%"

workload:
  traffic:
    - kind: api
      clients: 2
      keys: 4
      every: "0.1x node_monitor_grace_period"

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: power_off
    target: one_control_plane
    duration: "1.5x node_monitor_grace_period + 1.5x healer_unhealthy_after"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

expect:
  recovered_within: "4x node_monitor_grace_period + 1.5x healer_unhealthy_after + 30s"
  nodes_replaced: 0
  guarantees: [no_acknowledged_write_lost, fuse_respected, nothing_left_behind]

deadline: "6x node_monitor_grace_period + 2x healer_unhealthy_after + 1m"
