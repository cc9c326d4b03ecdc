# A restore is asked for while the only member serves its clients and cannot be reached from the control plane. The restore waits until that member has
# ended, and then for a worker that is not cordoned. Its member loses its disk before the EtcdRestore was looked at again: that is still reported as
# finished.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-hindered
behaviours: [K9, K10, E14, E3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  etcd_operator:
    size: 1
    auto_recover: true
    grace: "1x healer_poll_interval"
    backup_every: "120x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 2
      every: "1s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: partition
    target: worker_0
    from: all_control_planes
    duration: "2x node_monitor_grace_period + 15s"
  - after: "1.3x node_monitor_grace_period"
    kind: restore_etcd
    target: worker_0
  - when: recovered
    kind: drain_node
    target: worker_0
    duration: "10m"
    until_recovered: true
  - after: "100ms"
    kind: restore_etcd
    target: worker_0
  - when: etcd_operator:restore_started
    kind: drain_node
    target: worker_1
    duration: "2x healer_poll_interval + 5s"
  - when: etcd_operator:recovery_step:bump
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    calls: "get etcdrestores"
    duration: "6x healer_poll_interval + 10s"
  - when: etcd_operator:recovery_finished
    at: "1x healer_poll_interval"
    kind: reinstall_machine
    target: worker_1

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]
  objects: [Pod]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
