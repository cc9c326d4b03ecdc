# Twice two of three members lose their disks, and the same one survives. Each time a new copy of its data is kept before the cluster begins again from
# it.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-same-survivor-twice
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
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: reinstall_machine
    target: worker_1
  - kind: reinstall_machine
    target: worker_2
  - when: recovered
    kind: reinstall_machine
    target: worker_1
  - kind: reinstall_machine
    target: worker_2

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  guarantees: [nothing_left_behind]

deadline: "15m"
