# An owner orders a worker that does not join, and deletes it again. It is forgotten: a worker that is lost later is replaced, although the fuse allows
# only one.
#
# yaml-language-server: $schema=../schema.json
name: worker-lost-after-an-abandoned-one
behaviours: [N1]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all

faults:
  - at: "2s"
    kind: abandon_worker
    target: worker_0
    duration: "0.2x healer_never_joined_after"
  - after: "0.4x healer_never_joined_after"
    kind: destroy_machine
    target: worker_0

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  nodes_replaced: 1
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "30m"
