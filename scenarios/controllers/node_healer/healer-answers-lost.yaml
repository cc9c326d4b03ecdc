# A worker's machine is destroyed, and while the healer replaces it, its writes take effect but their answers are lost. It reads again what it
# wrote, and finishes the replacement.
#
# yaml-language-server: $schema=../schema.json
name: healer-answers-lost
behaviours: [N1, N7]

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

faults:
  - at: "2s"
    kind: destroy_machine
    target: one_worker
  - kind: disturb_calls
    target: node_healer_leader
    process: node_healer
    how: answer_lost
    spare_leases: true
    duration: "2x node_monitor_grace_period"

blast_radius:
  nodes: 2
  roles: [worker, control_plane]

expect:
  nodes_replaced: 1
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "2x floor + 10m"
