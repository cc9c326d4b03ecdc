# The operator's clock jumps ten minutes ahead while it defragments the first member. It still pauses before the second.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-clock-jumps-in-defragmentation
behaviours: [E24]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3

steady_state:
  hold: "5s"
  within: "4m"
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: fragment_etcd
    target: managed_etcd_all

mishaps:
  - process: etcd_operator
    call: "POST /v3/maintenance/defragment"
    how: clock_jump
    duration: "15x healer_poll_interval"   # time for all three

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
