# The owner of an etcd cluster requests a release that no registry has, and then takes the request back: only one member was stopped for it,
# and it returns at once instead of being replaced.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-release-missing
behaviours: [U15]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 8
      every: "250ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: change_etcd
    target: managed_etcd_all
    version: missing
  - after: "2x healer_poll_interval"
    kind: change_etcd
    target: managed_etcd_all
    version: first

blast_radius:
  nodes: 5
  roles: [worker]

expect:
  recovered_within: "3x healer_poll_interval + 8s"   # before a silent member has been given up and replaced
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
