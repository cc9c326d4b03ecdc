# An etcd member with TLS loses its disk, and then the cluster grows and shrinks, while most of the operator's calls to etcd time out, half of them after they
# took effect. No member is left that the operator does not know, and none that it should have removed.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-calls-time-out
behaviours: [E3, E4]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    tls: true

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
  - at: "1s"
    kind: etcd_times_out
    target: all_workers
    chance: "70%"
    duration: "30x healer_poll_interval"
  - at: "2s"
    kind: reinstall_machine
    target: managed_etcd_follower
  - after: "10x healer_poll_interval"
    kind: change_etcd
    target: managed_etcd_all
    size: 5
  - after: "10x healer_poll_interval"
    kind: change_etcd
    target: managed_etcd_all
    size: 3

blast_radius:
  nodes: 5
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
