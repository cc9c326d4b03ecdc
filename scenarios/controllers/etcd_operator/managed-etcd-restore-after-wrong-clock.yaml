# A restore begins while the operator's clock is ahead, and that is set right before the old members have ended. No revision is given out twice.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-after-wrong-clock
behaviours: [K8, K11]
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

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 8
      every: "100ms"   # more writes after the backup than the minimum by which a restore raises the revision

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "40s"
    kind: process_clock_jump
    target: all_control_planes
    process: etcd_operator
    offset: "5m"
    duration: "5s"
  - kind: stop_process
    target: worker_0
    process: kubelet
    duration: "10s"
  - after: "1s"
    kind: restore_etcd
    target: worker_0

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [only_writes_since_snapshot_lost, nothing_left_behind]

deadline: "10m"
