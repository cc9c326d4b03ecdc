# An owner asks for a restore while one in five of the etcd operator's calls to the API fails. It is made once, and reported as finished.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-on-a-bad-day
behaviours: [K8, K9, K10, K11]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    backup_every: "2x healer_poll_interval + 1s"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 8
      every: "20ms"   # more writes after the backup than the minimum by which a restore raises the revision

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
    chance: "20%"
    spare_leases: true
    duration: "12x healer_poll_interval"
  - after: "1s"
    kind: restore_etcd
    target: managed_etcd_all

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
