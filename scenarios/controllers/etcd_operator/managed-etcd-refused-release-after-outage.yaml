# The owner of an etcd cluster requests a release that is too far ahead, and the pods of all members are deleted. All come back in the old release.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-refused-release-after-outage
behaviours: [U15, E7]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: change_etcd
    target: worker_0
    version: "3.6.0"
  - after: "2x healer_poll_interval + 2s"
    kind: delete_pods
    target: managed_etcd_all
    process: etcd
  - after: "12x healer_poll_interval + 30s"
    kind: change_etcd
    target: worker_0
    version: first

blast_radius:
  nodes: 3
  roles: [worker]
  objects: [Pod]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "6m"
