# The status of an etcd cluster is emptied, and later a member loses its disk. The operator has learnt its members again, and gives the new one a name
# of its own.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-status-emptied
behaviours: [E4, E6]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  etcd_operator:
    size: 3

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: empty_etcd_status
    target: managed_etcd_all
  - after: "3x healer_poll_interval"
    kind: reinstall_machine
    target: managed_etcd_follower

blast_radius:
  nodes: 4
  roles: [worker]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
