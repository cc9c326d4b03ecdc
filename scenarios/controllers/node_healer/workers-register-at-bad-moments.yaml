# Workers register at awkward moments. Two Nodes are deleted and come back without their labels, one before the healer could announce its decision,
# one between two of its watches: their later replacements get their zones. A new worker that joins while the healer's clock is ahead gets its time.
#
# yaml-language-server: $schema=../schema.json
name: workers-register-at-bad-moments
behaviours: [N1, O3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3
  zones: 3

controllers:
  node_healer:
    never_joined_after: "4x node_monitor_grace_period"   # it lists machines ten times in that time

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all

faults:
  - at: "1x node_monitor_grace_period"   # the healer rests so long when it starts
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: failing
    calls: "create events"
    duration: "1x node_monitor_grace_period + 2s"
  - after: "100ms"
    kind: delete_node
    target: worker_0
  - after: "1x healer_poll_interval"
    kind: kill_process   # a kubelet that starts creates its Node again
    target: worker_0
    process: kubelet
  - when: recovered
    at: "1x node_monitor_grace_period"
    kind: kill_process
    target: all_control_planes
    process: node_healer
  - after: "1x node_monitor_grace_period"
    kind: destroy_machine
    target: worker_0
  - when: recovered
    at: "1x healer_poll_interval"
    kind: stop_process
    target: all_control_planes
    process: node_healer
    duration: "3x node_monitor_grace_period + 5s"
  - after: "1x healer_poll_interval"
    kind: kill_process
    target: all_control_planes
    process: kube_apiserver
  - after: "1x node_monitor_grace_period + 2s"
    kind: delete_node
    target: worker_1
  - after: "100ms"
    kind: kill_process
    target: worker_1
    process: kubelet
  - when: recovered
    at: "1x node_monitor_grace_period"
    kind: destroy_machine
    target: worker_1
  - when: recovered
    at: "1x healer_poll_interval"
    kind: process_clock_jump
    target: all_control_planes
    process: node_healer
    offset: "1h"
    duration: "2x machine_provision_delay"
  - after: "100ms"
    kind: add_worker
    target: worker_2

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  nodes_replaced: 2
  end: ["unlabelled workers: 0"]
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "20x node_monitor_grace_period + 6x machine_provision_delay + 3m"
