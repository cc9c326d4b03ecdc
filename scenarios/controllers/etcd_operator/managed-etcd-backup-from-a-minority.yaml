# The etcd operator reaches only one member, which is cut off from the others. These go on writing, so that its data gets old: no backup is taken from
# it.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-backup-from-a-minority
behaviours: [K2, K3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3
    backup_every: "2x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 4
      clients: 3
      every: "500ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: partition
    target: managed_etcd_majority
    duration: "10x healer_poll_interval"

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
