# etcd says for a moment that most members hold other data, and takes it back. The operator changes nothing, and does not go on reporting it.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-alarm-passes
behaviours: [E19]
drivers: [sim]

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
      clients: 8
      every: "1s"

steady_state:
  hold: "6x healer_poll_interval"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: corrupt_alarm
    target: managed_etcd_majority
    duration: "2x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
