# A member is silent for a moment, the operator is then unable to look for a long time, and when it can again the member happens to be silent
# for another moment. It has not been silent all along, and stays.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-silences-far-apart
behaviours: [E3, E9]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  etcd_operator:
    size: 3

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 4
      every: "1s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - name: first
    at: "2s"
    kind: partition
    target: managed_etcd_follower
    duration: "2.5x healer_poll_interval"
  - at: "2x healer_poll_interval + 2s"
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    spare_leases: true
    duration: "4x healer_poll_interval"
  - at: "5.8x healer_poll_interval + 2s"
    kind: partition
    target: same_as_first
    duration: "3x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [no_acknowledged_write_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
