# etcd moves from its first member into pods managed by the API without losing a write, and its checkpoints bring it back after a power cut.
#
# yaml-language-server: $schema=../schema.json
name: etcd-moves-into-pods
behaviours: [B8]
profile: kubernetes  # with faster timers, leaders on a busy machine lose their leases while etcd moves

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
  - name: cut
    at: "10s"
    kind: power_off
    target: all_control_planes
    duration: "30s"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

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
    web: "2s"  # none expected; leaves room for late probes on a busy machine
  guarantees: [checkpoints_follow, etcd_handed_over, no_acknowledged_write_lost, objects_preserved, checkpoints_settled, nothing_left_behind]

deadline: "400s"
