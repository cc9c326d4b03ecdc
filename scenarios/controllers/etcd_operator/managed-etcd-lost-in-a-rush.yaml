# After twenty quiet minutes somebody writes to etcd in a hurry, and right afterwards its only member loses its disk. The restored cluster goes on above
# every revision that was seen, also those since the operator's last look.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-lost-in-a-rush
behaviours: [E16, K1]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  etcd_operator:
    size: 1
    auto_recover: true
    grace: "3x healer_poll_interval"
    backup_every: "30x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "20m"
    kind: rush_etcd
    target: managed_etcd_all
    per_second: 500
    for: "2x healer_poll_interval"
  - kind: reinstall_machine
    target: managed_etcd_all

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [nothing_left_behind]

deadline: "30m"
