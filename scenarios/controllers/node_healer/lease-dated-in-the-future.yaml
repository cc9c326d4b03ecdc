# A healer whose clock is an hour ahead dies, and leaves a Lease that it renewed in the future. The next one counts the Lease's time by its own
# clock, takes over as soon as ever, and replaces a lost worker.
#
# yaml-language-server: $schema=../schema.json
name: lease-dated-in-the-future
behaviours: [N1, O2]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all

faults:
  - at: "2s"
    kind: process_clock_jump
    target: all_control_planes
    process: node_healer
    offset: "1h"
    duration: "2x leader_lease_duration"
  - after: "1x leader_lease_duration"
    kind: kill_process
    target: all_control_planes
    process: node_healer
    duration: "2x leader_lease_duration"
  - after: "1s"
    kind: destroy_machine
    target: worker_0

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 1
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "6x node_monitor_grace_period + 2x machine_provision_delay + 2m"
