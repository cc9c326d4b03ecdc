# etcd has moved into pods, and the pivot still waits for a frozen API server, when the first node loses power. Its bootstrapper starts again,
# finds the first member gone, and finishes the pivot.
#
# yaml-language-server: $schema=../schema.json
name: power-cycle-after-etcd-moved
behaviours: [B6, B8]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1
  hosting: self_hosted
  etcd_in_pods: true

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
  - during: pivot
    kind: stop_process
    process: kube_apiserver
    target: control_plane_2
    duration: "90s"
  - during: pivot
    at: "60s"
    kind: power_off
    target: control_plane_0
    duration: "5s"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

expect:
  guarantees: [etcd_handed_over, no_acknowledged_write_lost, objects_preserved, checkpoints_settled, nothing_left_behind]

deadline: "400s"
