# The first try to defragment each member times out. Failures with successes between them do not add up, and the cluster is never called
# degraded.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-defragmented-at-second-try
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
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "1s"
    kind: etcd_times_out
    target: all_workers
    each_once: true
    duration: "90x healer_poll_interval"
  - after: "1s"
    kind: fragment_etcd
    target: managed_etcd_all

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "30m"
