# The backups' store falls silent for a while just after a restore has begun, and swallows the request for the backup. The new member soon asks again.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-store-falls-silent
behaviours: [K9]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

controllers:
  etcd_operator:
    size: 1
    backup_every: "6x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "4m"
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: restore_etcd
    target: managed_etcd_all
  - when: etcd_operator:recovery_step
    kind: backup_store
    target: control_plane_0
    trouble: silent
    duration: "20s"

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  recovered_within: "2m"
  guarantees: [nothing_left_behind]

deadline: "5m"
