# Three of five members of an etcd cluster lose their disks, and one of the two survivors had been cut off before: the cluster is restarted
# from the survivor that has everything, and no acknowledged write is lost.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-newest-survivor
behaviours: [E13]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 5
    auto_recover: true
    grace: "3x healer_poll_interval"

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
    kind: partition
    target: worker_0
    duration: "1x healer_poll_interval"
  - after: "0.8x healer_poll_interval"   # by then the others have chosen a leader and taken writes
    kind: reinstall_machine
    target: worker_1
  - after: "100ms"
    kind: reinstall_machine
    target: worker_2
  - after: "100ms"
    kind: reinstall_machine
    target: worker_3

blast_radius:
  nodes: 4
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
