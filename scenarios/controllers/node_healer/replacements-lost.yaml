# A worker is lost, then the machine created in its place before it has joined, and then one replacement after another soon after joining.
# Each is replaced, until the healer has tried so many times in a row that it stops: the last one comes back when its power does.
#
# yaml-language-server: $schema=../schema.json
name: replacements-lost
behaviours: [N7]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all

faults:
  - at: "2s"
    kind: destroy_machine
    target: worker_0
  - kind: destroy_machine
    target: new_worker   # as soon as it exists
  - after: "5m"
    kind: destroy_machine
    target: new_worker
  - after: "5m"
    kind: destroy_machine
    target: new_worker
  - after: "5m"
    kind: destroy_machine
    target: new_worker
  - after: "5m"
    kind: destroy_machine
    target: new_worker
  - after: "5m"
    kind: power_off
    target: new_worker
    duration: "1.5x node_monitor_grace_period + 1.5x healer_unhealthy_after"

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  recovered_within: "37m"   # the healer does not wait out the full time for a machine that was deleted
  nodes_replaced: 5
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "1h"
