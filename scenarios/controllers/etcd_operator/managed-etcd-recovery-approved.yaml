# An etcd cluster loses most of its members for good, twice, and each time its owner approves a recovery. Nothing is restarted before that:
# the first approval does not count for the second loss.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-recovery-approved
behaviours: [E13]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    grace: "2x healer_poll_interval"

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
    target: managed_etcd_majority
  - after: "4x healer_poll_interval"
    kind: change_etcd
    target: managed_etcd_all
    approve: true
  - after: "5x healer_poll_interval + 30s"
    kind: reinstall_machine
    target: managed_etcd_majority
  - after: "6x healer_poll_interval"   # the grace period, and enough time for a mistake to show
    kind: change_etcd
    target: managed_etcd_all
    approve: true

blast_radius:
  nodes: 5
  roles: [worker]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
