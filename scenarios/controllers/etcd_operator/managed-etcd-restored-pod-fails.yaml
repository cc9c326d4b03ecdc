# The pod of a restored member ends for good in the last step of the restore, before the operator could write down that it serves. The member
# gets a new pod, and the restore is finished.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restored-pod-fails
behaviours: [K9, E7]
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
    kind: restore_etcd
    target: managed_etcd_all
  - when: etcd_operator:recovery_step:restart
    at: "20ms"
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    calls: "update etcdclusters/status"
    duration: "7s"
  - after: "5s"
    kind: fail_pods
    target: worker_0
    process: etcd

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]
  objects: [Pod]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
