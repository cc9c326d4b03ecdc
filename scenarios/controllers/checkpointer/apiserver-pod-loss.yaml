# A self-hosted control plane loses one API server pod: the remaining API servers create another, and API clients notice a single retry at
# most.
#
# yaml-language-server: $schema=../schema.json
name: apiserver-pod-loss
behaviours: [C1, C7, C15]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1
  hosting: self_hosted

workload:
  deployments:
    - name: web
      image: echo
      replicas: 2
      service: web
  traffic:
    - kind: api
      clients: 2
      keys: 4
      every: "500ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - name: loss
    at: "2s"
    kind: delete_pods
    process: kube_apiserver
    target: one_control_plane

blast_radius:
  nodes: 1
  roles: [control_plane]
  objects: [Pod]

probes:
  - name: api
    kind: api_read
    interval: "500ms"
    timeout: "1s"
  - name: web
    kind: http
    service: web
    interval: "250ms"
    timeout: "1s"

expect:
  downtime_max:
    api: "3s"
    web: "2s"  # none expected; leaves room for late probes on a busy machine
  guarantees: [checkpoints_follow, no_acknowledged_write_lost, objects_preserved, checkpoints_settled, no_double_control_plane, nothing_left_behind]

deadline: "4x node_monitor_grace_period"
