# While a worker is lost, the machine provider lists no machines for a long time, and the healer asks it less and less often. When another worker is
# lost later and the provider is briefly away, the healer has forgotten the first trouble: it asks again soon.
#
# yaml-language-server: $schema=../schema.json
name: troubles-forgotten
behaviours: [N1]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all

faults:
  - at: "2s"
    kind: power_off
    target: worker_0
  - after: "100ms"
    kind: machines_unlisted
    target: worker_0
    duration: "1x node_monitor_grace_period + 1x healer_unhealthy_after + 8m"
  - when: recovered
    at: "1x node_monitor_grace_period"
    kind: power_off
    target: worker_1
  - after: "1x healer_unhealthy_after + 0.5x node_monitor_grace_period"
    kind: machines_unlisted
    target: worker_1
    duration: "0.5x node_monitor_grace_period"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  nodes_replaced: 2
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "1h"
