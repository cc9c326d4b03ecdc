# Three of five members lose their disks. One survivor is behind, and the other, which has everything, is down for longer than the grace period. The
# operator waits for it, and begins the cluster again from it, although it serves no client after its restart. When it then ends in good order, it gets
# a new pod.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-newest-survivor-away
behaviours: [E13, E14]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 5
    auto_recover: true
    grace: "2x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 4
      every: "500ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: partition
    target: worker_0
    duration: "1x healer_poll_interval + 2s"
  - after: "0.8x healer_poll_interval"   # by then the others have chosen a leader and taken writes
    kind: reinstall_machine
    target: worker_1
  - after: "100ms"
    kind: reinstall_machine
    target: worker_2
  - after: "100ms"
    kind: reinstall_machine
    target: worker_3
  - after: "100ms"
    kind: kill_process
    target: worker_4
    process: etcd
    duration: "7x healer_poll_interval"
  - when: etcd_operator:recovery_step:bump
    kind: kill_process
    target: worker_4
    process: etcd
    signal: SIGTERM

blast_radius:
  nodes: 5
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
