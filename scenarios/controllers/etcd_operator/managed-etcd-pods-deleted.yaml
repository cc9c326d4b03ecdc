# The pods of all members of an etcd cluster are deleted at once, so that nobody can tell the operator who the members are. It gives each
# its pod back, on its data.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-pods-deleted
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
    kind: delete_pods
    target: managed_etcd_all
    process: etcd

blast_radius:
  nodes: 3
  roles: [worker]
  objects: [Pod]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
