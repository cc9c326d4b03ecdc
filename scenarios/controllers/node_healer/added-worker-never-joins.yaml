# An owner adds a worker whose machine runs, but never joins. When it has had its time, it is replaced.
#
# yaml-language-server: $schema=../schema.json
name: added-worker-never-joins
behaviours: [N1]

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
  - at: "2s"
    kind: add_worker
    target: worker_0
    joins: false

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  nodes_replaced: 1
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "40m"
