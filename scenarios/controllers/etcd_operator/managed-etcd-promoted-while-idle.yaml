# Nobody writes to the cluster when a new member gets its vote. That member loses power, and the two others lose their disks. It comes back as a voter,
# and the etcd operator begins the cluster again from it.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-promoted-while-idle
behaviours: [E13]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "2x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: reinstall_machine
    target: worker_2
  - when: etcd_operator:member_promoted
    at: "1s"
    kind: power_off
    target: worker_2
    duration: "10x healer_poll_interval"
  - kind: reinstall_machine
    target: worker_0
  - kind: reinstall_machine
    target: worker_1

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
