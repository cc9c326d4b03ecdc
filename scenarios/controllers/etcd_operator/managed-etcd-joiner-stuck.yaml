# An etcd cluster loses a member, and the host chosen for the new one has just lost power too: the new member cannot start and has no vote
# yet, so it is removed again, and another host is tried.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-joiner-stuck
behaviours: [E9, E10]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 6

controllers:
  etcd_operator:
    size: 3

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 8
      every: "250ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: power_off
    target: managed_etcd_follower
    duration: "15x healer_poll_interval"
  - after: "1s"
    kind: power_off
    target: worker_3
    duration: "15x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
