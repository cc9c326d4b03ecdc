# No replacement of a lost worker joins in time, and the Event by which the healer gives up fails once. It still says that it has given
# up, since its owner would wait in vain otherwise.
#
# yaml-language-server: $schema=../schema.json
name: giving-up-told-at-second-try
behaviours: [N7, O6]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer:
    never_joined_after: "1.5x machine_provision_delay"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all

faults:
  - at: "0s"
    kind: machines_late
    target: worker_0
    duration: "28m"
  - after: "2s"
    kind: destroy_machine
    target: worker_0
  - after: "14m20s"   # the sixth replacement fails soon afterwards
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: failing
    calls: "create events"
    skip: 1   # the Event of that failure
    times: 1
    duration: "90s"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "40m"
