# The only member of an etcd cluster is mostly empty space, and is left alone: it would answer nobody meanwhile. The cluster grows, and then every
# defragmentation times out. After the third failure in a row the operator calls the cluster degraded.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-defragmentation-held-back
behaviours: [E24]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 1

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: fragment_etcd
    target: worker_0
  - after: "4x healer_poll_interval + 6s"
    kind: change_etcd
    target: worker_0
    size: 3
  - when: etcd_operator:defragmented
    kind: fragment_etcd
    target: all_workers
  - after: "100ms"
    kind: etcd_times_out
    target: all_workers
    duration: "13x healer_poll_interval + 2s"

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
