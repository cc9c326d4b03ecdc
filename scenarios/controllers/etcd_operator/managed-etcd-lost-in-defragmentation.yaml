# The operator dies just after it has noted that a member will be silent for its defragmentation, and that member loses power for long. The note
# excuses the silence only for a time: then the member is replaced.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-lost-in-defragmentation
behaviours: [E24, E3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  etcd_operator:
    size: 3

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 4
      every: "1s"

steady_state:
  hold: "5s"
  within: "4m"
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: fragment_etcd
    target: managed_etcd_all
  - kind: kill_at_write
    target: etcd_operator_leader
    process: etcd_operator
  - after: "10ms"
    kind: power_off
    target: worker_1
    duration: "30m"
    until_recovered: true

blast_radius:
  nodes: 5
  roles: [worker, control_plane]

expect:
  recovered_within: "20m"
  guarantees: [no_acknowledged_write_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "40m"
