# Beside the scheduled backups the owner asks for a single one. The store is slow, so each has to wait for the other. The single one is taken once, and
# the scheduled ones go on afterwards.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-single-backup
behaviours: [K1, K3]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

controllers:
  etcd_operator:
    size: 1
    backup_every: "5s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: backup_store
    target: control_plane_0
    trouble: slow
    delay: "3s"
    duration: "20s"
  - after: "7s"
    kind: back_up_etcd
    target: worker_0
    duration: "2m + 6x healer_poll_interval"
  - after: "2m30s + 10x healer_poll_interval"
    kind: back_up_etcd
    target: worker_0
    duration: "5s"

blast_radius:
  nodes: 2
  roles: [worker, control_plane]

expect:
  guarantees: [nothing_left_behind]

deadline: "15m"
