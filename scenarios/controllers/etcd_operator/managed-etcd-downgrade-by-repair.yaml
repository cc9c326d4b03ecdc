# An upgrade to the next minor version is complete, and its owner asks for the old release, which is refused. A member whose pod is deleted meanwhile
# comes back in the new release.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-downgrade-by-repair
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
    version: "3.5.33"
  - when: recovered
    at: "2x healer_poll_interval"
    kind: change_etcd
    target: worker_0
    version: first
  - after: "2x healer_poll_interval"
    kind: delete_pods
    target: managed_etcd_follower
    process: etcd
  - after: "4x healer_poll_interval + 5s"
    kind: change_etcd
    target: worker_0
    version: "3.5.33"

blast_radius:
  nodes: 3
  roles: [worker]
  objects: [Pod]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
