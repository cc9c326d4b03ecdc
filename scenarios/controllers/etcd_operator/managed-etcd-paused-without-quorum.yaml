# The owner pauses an etcd cluster and deletes the pod of its only member, to work on its data. A pause holds without a quorum, too: the member
# gets its pod back only afterwards.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-paused-without-quorum
behaviours: [E20, E7]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

controllers:
  etcd_operator:
    size: 1

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: change_etcd
    target: worker_0
    paused: true
  - after: "2x healer_poll_interval + 2s"
    kind: delete_pods
    target: worker_0
    process: etcd
  - after: "4x healer_poll_interval + 10s"
    kind: change_etcd
    target: worker_0
    paused: false

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Pod]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
