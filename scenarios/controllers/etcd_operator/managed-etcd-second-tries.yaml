# Two of three members of an etcd cluster lose their disks, and each different call of the operator to etcd fails once. It begins the
# cluster again from the third, compacts it, and grows it on the only hosts there are.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-second-tries
behaviours: [E13]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "2x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 4
      every: "1s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - kind: etcd_times_out
    target: all_workers
    each_once: true
    duration: "60x healer_poll_interval"
    until_recovered: true
  - at: "2s"
    kind: reinstall_machine
    target: managed_etcd_majority

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [only_writes_since_snapshot_lost, nothing_left_behind]

deadline: "30m"
