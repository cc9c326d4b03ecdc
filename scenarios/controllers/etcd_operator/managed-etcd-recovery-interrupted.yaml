# Two of three members of an etcd cluster lose their disks for good, and the operator is killed during the grace period and again while it
# restarts the cluster: each new leader continues where the last one stopped, and the survivor's data is kept.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-recovery-interrupted
behaviours: [E13, K8, O1]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "9x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 8
      every: "250ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: reinstall_machine
    target: managed_etcd_majority
  - after: "7x healer_poll_interval"
    kind: kill_process
    process: etcd_operator
    target: etcd_operator_leader
  - after: "5x healer_poll_interval"
    kind: kill_process
    process: etcd_operator
    target: etcd_operator_leader

blast_radius:
  nodes: 3
  roles: [worker, control_plane]

expect:
  recovered_within: "16x healer_poll_interval + 50s"   # the grace period does not start again with a new leader
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
