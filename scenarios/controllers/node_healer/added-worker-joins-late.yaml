# An owner adds a worker that is slow to come up, and the node healer starts again meanwhile. The machine gets its time, and is not replaced.
#
# yaml-language-server: $schema=../schema.json
name: added-worker-joins-late
behaviours: [N1]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 3
      service: web

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "0s"
    kind: machines_late
    target: worker_0
    duration: "0.6x healer_never_joined_after"
  - after: "1s"
    kind: add_worker
    target: worker_0
  - after: "0.2x healer_never_joined_after"
    kind: kill_process
    target: node_healer_leader
    process: node_healer

blast_radius:
  nodes: 2
  roles: [control_plane, worker]

expect:
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "40m"
