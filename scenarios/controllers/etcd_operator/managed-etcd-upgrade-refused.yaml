# The owner of an etcd cluster requests a release two minor versions ahead, whose members could not join the current ones: none is
# restarted, and the status still shows the version that runs. More than two minutes later the owner takes the wish back.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-upgrade-refused
behaviours: [U15, E23]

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
    version: "3.6.0"
  - after: "10x healer_poll_interval + 50s"   # enough time for a mistake to show
    kind: change_etcd
    target: managed_etcd_all
    version: first

blast_radius:
  nodes: 5
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
