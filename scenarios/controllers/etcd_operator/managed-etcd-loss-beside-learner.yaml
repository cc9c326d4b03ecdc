# A member of an etcd cluster loses its disk, and so does a second one while the successor of the first has no vote yet. One voter of two is
# no quorum, whatever the learner has: the operator begins the cluster again from that voter.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-loss-beside-learner
behaviours: [E13]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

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
      every: "500ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: reinstall_machine
    target: worker_0
  - when: etcd_operator:new_member_added
    kind: reinstall_machine
    target: worker_1

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
