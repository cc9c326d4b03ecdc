# The owner of an etcd cluster requests a release that is too far ahead, and a member whose pod is deleted meanwhile comes back in the old one.
# The request is taken back, and later one for the next release is made. That upgrade gets a backup of its own.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-upgrade-second-wish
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
    backup_every: "120x healer_poll_interval"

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
    target: managed_etcd_follower
    process: etcd
  - after: "12x healer_poll_interval + 30s"
    kind: change_etcd
    target: worker_0
    version: first
  - after: "2x healer_poll_interval + 2s"
    kind: change_etcd
    target: worker_0
    version: next

blast_radius:
  nodes: 3
  roles: [worker]
  objects: [Pod]

expect:
  guarantees: [upgrade_in_order, no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
