# etcd loses its quorum for longer than the checkpointers' grace period, so nobody can say what should run; then the power fails. If
# checkpoints had been removed for lack of an answer, they would be missing: they must bring the API servers back.
#
# yaml-language-server: $schema=../schema.json
name: checkpoints-outlast-outage
behaviours: [C3, C8, C14]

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
  - name: silence
    at: "2s"
    kind: stop_process
    process: etcd
    target: etcd_majority
    duration: "3x node_monitor_grace_period"
  - name: cut
    after: "1.8x node_monitor_grace_period"
    kind: power_off
    target: all_control_planes
    duration: "0.8x node_monitor_grace_period"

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
  guarantees: [checkpoints_follow, no_acknowledged_write_lost, objects_preserved, checkpoints_settled, no_double_control_plane, nothing_left_behind]

deadline: "400s"
