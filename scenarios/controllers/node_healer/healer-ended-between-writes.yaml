# The node healer is killed repeatedly while it replaces a lost worker, each time between two of its writes to the API: once after a write
# whose result it never learns, once with a write that never arrives. Each new leader continues from there, and one machine is ordered, not
# two.
#
# yaml-language-server: $schema=../schema.json
name: healer-ended-between-writes
behaviours: [O1, N7]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  node_healer: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 4
      service: web

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "2s"
    kind: destroy_machine
    target: worker_0
  - kind: kill_at_write
    target: node_healer_leader
    process: node_healer
  - when: leader_changed:node_healer
    kind: kill_at_write
    target: node_healer_leader
    process: node_healer
    write: 2
    write_is: lost
  - when: leader_changed:node_healer
    kind: kill_at_write
    target: node_healer_leader
    process: node_healer
    write: 3
  - when: leader_changed:node_healer
    kind: stop_at_write
    target: node_healer_leader
    process: node_healer
    duration: "2x leader_lease_duration"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "2x floor + 10m"
