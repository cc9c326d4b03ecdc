# The machine provider answers that there are no machines at all, and a healer takes over that has never seen any. It does not believe that answer
# either, and leaves a worker alone that is briefly away.
#
# yaml-language-server: $schema=../schema.json
name: machines-unlisted-for-a-new-leader
behaviours: [N1]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1  # with more, the fuse would hold back a healer that believes the answer

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all

faults:
  - at: "2s"
    kind: machines_unlisted
    target: worker_0
    duration: "6x node_monitor_grace_period"
  - after: "1s"
    kind: kill_process
    process: node_healer
    target: node_healer_leader
  - after: "1x node_monitor_grace_period"
    kind: power_off
    target: worker_0
    duration: "2.5x node_monitor_grace_period"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "14x node_monitor_grace_period + 2m"
