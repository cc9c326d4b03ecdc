# An upgrade is withdrawn when the first members already run the new version: they go back too, and nothing is lost.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-upgrade-taken-back
behaviours: [U15]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 7

controllers:
  etcd_operator:
    size: 5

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
    version: next
  - when: etcd_operator:member_started
    at: "2s"                       # by then it serves
    kind: change_etcd
    target: managed_etcd_all
    version: first

blast_radius:
  nodes: 7
  roles: [worker]

expect:
  guarantees: [upgrade_in_order, no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
