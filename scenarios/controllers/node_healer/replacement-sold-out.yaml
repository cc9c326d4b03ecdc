# A worker has to be replaced while no new machine is to be had. Its own machine, its Node and its pods are removed all the same,
# and the replacement follows when the provider has one: its time to join counts from then.
#
# yaml-language-server: $schema=../schema.json
name: replacement-sold-out
behaviours: [N1, N10]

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
    kind: machines_sold_out
    target: worker_0
    duration: "2x node_monitor_grace_period + 1x healer_unhealthy_after + 1x healer_never_joined_after + 30s"
  - after: "2s"
    kind: power_off
    target: worker_0

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  nodes_replaced: 1
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "40m"
