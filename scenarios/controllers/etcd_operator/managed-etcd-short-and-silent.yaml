# A cluster of five has lost a member, and has no host for another. A second member is silent for half of the operator's patience, and keeps
# its place.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-short-and-silent
behaviours: [E9, E10]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 5

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 2
      every: "1s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "1s"
    kind: power_off
    target: managed_etcd_follower
    duration: "20x healer_poll_interval"
  - when: etcd_operator:member_removed
    at: "1x healer_poll_interval"
    kind: stop_process
    target: managed_etcd_follower
    process: etcd
    duration: "3x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
