# While a cluster moves onto itself, one of its own API servers hangs. The temporary control plane stays until that one serves as well.
#
# yaml-language-server: $schema=../schema.json
name: pivot-waits-for-an-api-server
behaviours: [B2, B5, B6]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0
  hosting: self_hosted

workload:
  traffic:
    - kind: api
      clients: 2
      keys: 4
      every: "500ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - name: late
    during: pivot
    kind: stop_process
    process: kube_apiserver
    target: control_plane_2
    duration: "0.6x node_monitor_grace_period"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

probes:
  - name: api
    kind: api_read
    interval: "500ms"
    timeout: "1s"

expect:
  guarantees: [checkpoints_follow, no_acknowledged_write_lost, objects_preserved, checkpoints_settled, no_double_control_plane, nothing_left_behind]

deadline: "400s"
