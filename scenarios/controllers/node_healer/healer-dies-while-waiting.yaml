# A new machine does not come up, and the healer dies while it waits for it. The next leader goes on from there: all in all the machine is waited for
# no longer than agreed.
#
# yaml-language-server: $schema=../schema.json
name: healer-dies-while-waiting
behaviours: [N7, O4]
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
  - at: "0s"
    kind: machines_late
    target: worker_0
    duration: "1x node_monitor_grace_period + 1x healer_unhealthy_after + 1.5x healer_never_joined_after"
  - after: "2s"
    kind: power_off
    target: worker_0
  - when: node_healer:machine_created
    at: "0.7x healer_never_joined_after"
    kind: kill_process
    process: node_healer
    target: node_healer_leader

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "1h"
