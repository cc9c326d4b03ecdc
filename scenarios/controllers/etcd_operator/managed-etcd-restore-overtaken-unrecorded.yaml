# A restore runs while its status cannot be written, and a second one follows. When the first can be written to again, it is not run again: that would
# undo the second.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-overtaken-unrecorded
behaviours: [K9, K11]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  etcd_operator:
    size: 1
    backup_every: "2x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: restore_etcd
    target: all_workers
  - when: etcd_operator:recovery_finished
    at: "2x healer_poll_interval"
    kind: restore_etcd
    target: all_workers

mishaps:
  - process: etcd_operator
    call: "PUT /apis/etcd.database.coreos.com/v1beta2/namespaces/kube-system/etcdrestores/restore/status"
    how: failing
    duration: "9x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [nothing_left_behind]

deadline: "20m"
