# Two of three members lose their disks, and the survivor's disk is full when the recovery needs it. That is no loss of its data: the recovery waits.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-survivor-without-room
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
    grace: "3x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "4m"
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: reinstall_machine
    target: managed_etcd_majority
  - when: etcd_operator:recovery_step
    kind: disk_full
    target: all_workers
    duration: "5x healer_poll_interval"

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
