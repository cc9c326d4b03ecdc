# The owner of an etcd cluster asks for two more members while one is briefly away: none is added before it is back.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-grow-wounded
behaviours: [E4, E8]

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
    kind: power_off
    target: managed_etcd_follower
    duration: "3x healer_poll_interval"
  - after: "100ms"
    kind: change_etcd
    target: managed_etcd_all
    size: 5

blast_radius:
  nodes: 4
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
