# An API server runs from its checkpoint for a long time, because its kubelet hangs, and certificates are renewed meanwhile: the running
# checkpoint gets them too.
#
# yaml-language-server: $schema=../schema.json
name: certificates-renewed-while-a-copy-runs
behaviours: [B10, C11, C16]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 2
  workers: 0
  hosting: self_hosted
  certificate_lifetime: "25m"

workload:
  traffic:
    - kind: api
      clients: 1
      keys: 4
      every: "5s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - name: hang
    at: "9m"
    kind: stop_process
    process: kubelet
    target: control_plane_1
    duration: "10m"
  - kind: kill_process
    process: kube_apiserver
    target: same_as_hang

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [checkpoints_follow, no_acknowledged_write_lost, objects_preserved, checkpoints_settled, nothing_left_behind]

deadline: "20m"
