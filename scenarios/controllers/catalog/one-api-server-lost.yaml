# The API stays available while one of its servers is away. A policy with `survives_loss_of: [kube-apiserver]` requires this scenario.
#
# yaml-language-server: $schema=../schema.json
name: one-api-server-lost
behaviours: [P2]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1

workload:
  traffic:
    - kind: api
      clients: 2
      keys: 4
      every: "500ms"

steady_state:
  hold: "2s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: kill_process
    target: one_control_plane
    process: kube_apiserver
    duration: "15s"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

probes:
  - name: api
    kind: api_write
    interval: "500ms"
    timeout: "1s"

expect:
  downtime_max:
    api: "5s"
  guarantees: [no_acknowledged_write_lost, nothing_left_behind]

deadline: "3m"
