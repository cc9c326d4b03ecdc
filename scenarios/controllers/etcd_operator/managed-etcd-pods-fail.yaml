# The pod of an etcd member ends for good and stays in the API in phase Failed; later the pods of all members do. The operator gives each
# member a new pod, on its data.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-pods-fail
behaviours: [E7]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3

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
  - at: "2s"
    kind: fail_pods
    target: managed_etcd_follower
    process: etcd
  - when: recovered
    kind: fail_pods
    target: managed_etcd_all
    process: etcd

blast_radius:
  nodes: 3
  roles: [worker]
  objects: [Pod]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
