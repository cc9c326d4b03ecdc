# A restore is asked for while the kubelet of the only member is frozen, and then the operator cannot save its status. The revisions that the member gives
# meanwhile are not given out again.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-while-status-fails
behaviours: [K9, K10]
drivers: [sim]
profile: kubernetes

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
      keys: 100
      clients: 8
      every: "80ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: stop_process
    target: worker_0
    process: kubelet
    duration: "90s"
  - after: "1s"
    kind: restore_etcd
    target: worker_0

mishaps:
  - process: etcd_operator
    call: "PUT /apis/etcd.database.coreos.com/v1beta2/namespaces/kube-system/etcdclusters/data/status"
    skip: 14
    how: failing
    duration: "2m"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
