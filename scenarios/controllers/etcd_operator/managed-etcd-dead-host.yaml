# An etcd member loses its disk when one of the workers that could take its place has long been dead. The new member goes to a worker that
# is alive.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-dead-host
behaviours: [E3, E6]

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
    target: worker_3
    duration: "20x healer_poll_interval"
  - after: "8x healer_poll_interval"
    kind: reinstall_machine
    target: managed_etcd_follower

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
