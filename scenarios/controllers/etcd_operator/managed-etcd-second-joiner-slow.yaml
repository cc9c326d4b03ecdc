# A new member cannot start, and is removed again. The next one is slow to start, and gets its own time for it.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-second-joiner-slow
behaviours: [E9, E10]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3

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
    duration: "25x healer_poll_interval"
  - when: etcd_operator:member_removed
    kind: power_off
    target: worker_3
    duration: "25x healer_poll_interval"
  - when: etcd_operator:member_removed
    kind: stop_process
    target: worker_4
    process: kubelet
    duration: "2x healer_poll_interval"

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
