# Many keys are written to an etcd cluster and deleted again, which leaves its databases mostly empty space: they are defragmented one after
# the other, the leader's last, and clients notice no more than a short wait.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-fragmented
behaviours: [E24]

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
  hold: "20x healer_poll_interval"   # time for all three
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: fragment_etcd
    target: managed_etcd_all

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
