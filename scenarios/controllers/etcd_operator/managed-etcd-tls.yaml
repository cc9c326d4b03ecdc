# Members use mutual TLS with each other and with clients. One loses its disk, later all of them do, and the newest backup is restored: new
# members get new certificates from the same authority, so clients can keep theirs. No key of a former member is left behind.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-tls
behaviours: [E16, K11]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    tls: true
    auto_recover: true
    grace: "3x healer_poll_interval"
    backup_every: "2x healer_poll_interval + 1s"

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
    kind: reinstall_machine
    target: managed_etcd_follower
  - after: "6x healer_poll_interval + 15s"
    kind: reinstall_machine
    target: managed_etcd_all

blast_radius:
  nodes: 4
  roles: [worker]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
