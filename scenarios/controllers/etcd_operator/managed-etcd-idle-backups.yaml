# Nobody writes, so all backups have one revision. A frozen member delays them by no more than its share of their time. A slow restore to a new cluster
# takes one that is not about to be pruned. Those that are dated in the future do not crowd out later ones. A member that delivers no snapshot does not
# keep an upgrade from its backup.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-idle-backups
behaviours: [K2, K4, K5, K9]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 6

controllers:
  etcd_operator:
    size: 3
    backup_every: "5s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: stop_process
    target: worker_0
    process: etcd
    duration: "42s"
  - after: "50s"
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    calls: "update etcdrestores/status"
    duration: "15s"
  - after: "100ms"
    kind: stop_process
    target: all_workers
    process: kubelet
    duration: "12s"
  - after: "100ms"
    kind: restore_etcd
    target: worker_0
    into: copy
  - after: "20s"
    kind: process_clock_jump
    target: all_control_planes
    process: etcd_operator
    offset: "10m"
    duration: "30s"
  - after: "70s"
    kind: etcd_times_out
    target: worker_0
    duration: "10m"
    until_recovered: true
  - after: "2s"
    kind: change_etcd
    target: worker_0
    version: next

blast_radius:
  nodes: 7
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
