# One member of an etcd cluster is cut off three times, each time too briefly to be given up: the operator does not add up these absences, and
# the same members continue.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-member-comes-and-goes
behaviours: [E9, E12]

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
  - name: first
    at: "2s"
    kind: partition
    target: managed_etcd_follower
    duration: "2x healer_poll_interval"
  - after: "5x healer_poll_interval"
    kind: partition
    target: same_as_first
    duration: "2x healer_poll_interval"
  - after: "5x healer_poll_interval"
    kind: partition
    target: same_as_first
    duration: "2x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
