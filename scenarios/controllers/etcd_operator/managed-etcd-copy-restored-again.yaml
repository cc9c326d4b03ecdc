# A backup is restored to a new cluster, and later once more to that same cluster. The second restore finishes, too.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-copy-restored-again
behaviours: [K9, K11]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 6

controllers:
  etcd_operator:
    size: 3
    backup_every: "2x healer_poll_interval + 1s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: restore_etcd
    target: managed_etcd_all
    into: copy
  - when: etcd_operator:restore_finished
    at: "2x healer_poll_interval"
    kind: restore_etcd
    target: managed_etcd_all
    into: copy

blast_radius:
  nodes: 6
  roles: [worker]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
