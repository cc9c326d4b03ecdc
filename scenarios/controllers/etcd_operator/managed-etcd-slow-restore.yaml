# A backup is restored to a new cluster whose first member is slow to start, while backups of the original go on and old ones are pruned. The
# one that the restore needs stays.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-slow-restore
behaviours: [K5, K9, K11]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  etcd_operator:
    size: 1
    backup_every: "3s"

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
  - at: "2s"
    kind: stop_process
    process: kubelet
    target: all_workers
    duration: "0.6x node_monitor_grace_period"
  - after: "100ms"
    kind: restore_etcd
    target: managed_etcd_all
    into: copy

blast_radius:
  nodes: 4
  roles: [worker]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
