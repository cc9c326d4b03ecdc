# The owner edits the ports, the data directory and the use of TLS of a running cluster. Then all pods of its members are deleted, and later one loses
# its disk. The cluster keeps the values that it began with.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-identity-edited
behaviours: [E7]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  etcd_operator:
    size: 3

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
    kind: change_etcd
    target: managed_etcd_all
    identity: true
  - after: "2x healer_poll_interval"
    kind: delete_pods
    target: managed_etcd_all
    process: etcd
  - when: recovered
    kind: reinstall_machine
    target: managed_etcd_follower

blast_radius:
  nodes: 4
  roles: [worker]
  objects: [Pod]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
