# etcd reports that the data of two of three members is corrupt. No majority can tell which data is right, so the operator reports the
# cluster as degraded and touches nothing until somebody has looked. Later only the leader is said to differ: it is replaced, and the alarm
# is cleared.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-alarm
behaviours: [E19, E23]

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
    kind: corrupt_alarm
    target: managed_etcd_majority
    duration: "8x healer_poll_interval + 20s"
  - after: "9x healer_poll_interval + 30s"
    kind: corrupt_alarm
    target: managed_etcd_leader
    duration: "8x healer_poll_interval + 20s"

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
