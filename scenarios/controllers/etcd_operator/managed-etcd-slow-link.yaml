# Every packet from an etcd leader arrives late, as if its disk or link were slow: writes are slow but none is lost, and the operator
# replaces no member that still answers.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-slow-link
behaviours: [E21]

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
    kind: packet_delay
    target: managed_etcd_leader
    delay: "20ms"
    jitter: "10ms"
    duration: "6x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
