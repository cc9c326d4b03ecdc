# A backup is restored to a new cluster whose first member is slow to start, and the operator cannot write that into the EtcdRestore. The backup is not
# pruned meanwhile.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-unnoted
behaviours: [K5, K9, K11]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  etcd_operator:
    size: 1
    backup_every: "3s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: stop_process
    target: all_workers
    process: kubelet
    duration: "0.6x node_monitor_grace_period"
  - after: "100ms"
    kind: restore_etcd
    target: managed_etcd_all
    into: copy

mishaps:
  - process: etcd_operator
    call: "PUT /apis/*/etcdrestores/*/status"
    how: failing
    duration: "0.8x node_monitor_grace_period"

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
