# The machine provider answers that there are no machines at all while a worker is briefly away. Such an answer cannot be true and is no
# reason to replace anything: the worker stays in the cluster.
#
# yaml-language-server: $schema=../schema.json
name: machines-unlisted
behaviours: [N1]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 3

controllers:
  node_healer: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 6
      service: web

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: machines_unlisted
    target: worker_0
    duration: "4x node_monitor_grace_period"
  - after: "1s"
    kind: power_off
    target: worker_0
    duration: "2x node_monitor_grace_period"

blast_radius:
  nodes: 1
  roles: [worker]

probes:
  - name: web
    kind: http
    service: web
    interval: "500ms"
    timeout: "1s"

expect:
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "10x node_monitor_grace_period + 1m"
