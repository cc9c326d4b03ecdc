# A restore is carried out while the operator cannot write the status of its EtcdRestore, and then the owner deletes the EtcdBackup. The operator
# learns from the cluster that the restore is done, and does not begin it a second time.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-unrecorded
behaviours: [K8, K9]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

controllers:
  etcd_operator:
    size: 1
    backup_every: "60x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    calls: "update etcdrestores/status"
    duration: "6x healer_poll_interval + 20s"
  - after: "100ms"
    kind: restore_etcd
    target: managed_etcd_all
  - when: etcd_operator:recovery_step:restore
    kind: change_etcd
    target: worker_0
    backups: false

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
