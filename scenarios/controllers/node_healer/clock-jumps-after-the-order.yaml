# The healer's clock jumps ten minutes ahead just after it has ordered a replacement. It still gives the new machine its time to join.
#
# yaml-language-server: $schema=../schema.json
name: clock-jumps-after-the-order
behaviours: [N1]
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
    kind: destroy_machine
    target: worker_0

mishaps:
  - process: node_healer
    call: "DELETE /v1/machines/*"
    how: clock_jump
    duration: "3x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  end: ["worker machines: 3", "node worker-1: replaced"]
  guarantees: [nothing_left_behind]

deadline: "10m"
