# A backup is restored while each of the operator's reads fails once at each step. A failed list of pods is not an empty list: the new cluster begins
# only when the old members have ended.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-reads-fail
behaviours: [K10, O4]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  etcd_operator:
    size: 3
    backup_every: "2x healer_poll_interval"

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
    each_once: true
    reads_again: true
    spare_leases: true
    duration: "4m"
    until_recovered: true
  - after: "1s"
    kind: restore_etcd
    target: managed_etcd_all

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [nothing_left_behind]

deadline: "15m"
