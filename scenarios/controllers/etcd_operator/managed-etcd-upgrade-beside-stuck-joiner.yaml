# A member is lost, and the only host for its successor is cut off from the others. An upgrade is asked for while the store has long refused backups.
# Soon after the store is back the upgrade gets its backup, and does not wait for the learner. When the host can be reached, it is tried again at once.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-upgrade-beside-stuck-joiner
behaviours: [U15, E9, E3, K3]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 5
    backup_every: "120x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: backup_store
    target: control_plane_0
    trouble: refusing
    duration: "165s"   # until just after the sixth try
  - after: "1s"
    kind: change_etcd
    target: worker_0
    version: next
  - after: "100s"
    kind: partition
    target: worker_4
    from: all_workers
    duration: "190s"

blast_radius:
  nodes: 6
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [upgrade_in_order, no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
