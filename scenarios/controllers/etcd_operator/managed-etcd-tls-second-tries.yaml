# The members use TLS, and each different call of the etcd operator to the API fails once while it restores a backup. No member is started
# without its certificates.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-tls-second-tries
behaviours: [E16, K11]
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
    backup_every: "2x healer_poll_interval + 1s"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 2
      every: "500ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "6x healer_poll_interval"
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    each_once: true
    spare_leases: true
    duration: "100x healer_poll_interval + 2m"
    until_recovered: true
  - after: "1s"
    kind: restore_etcd
    target: managed_etcd_all

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "20m"
