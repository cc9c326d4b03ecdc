# Checkpoints go through every transition. One pod leaves and returns within the grace period: its checkpoint is kept. Another leaves for
# good, but the API fails before the grace period is over: its checkpoint runs until the API is back and has denied the pod for a whole
# grace period. A third also leaves, but returns before that: its checkpoint gives way.
#
# yaml-language-server: $schema=../schema.json
name: checkpoints-every-turn
behaviours: [C1, C7, C8, C18]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1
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
  - name: for_good
    at: "2s"
    kind: bind_pod
    target: control_plane_1
    duration: "0.6x node_monitor_grace_period"
  - name: for_a_while
    kind: bind_pod
    target: control_plane_2
    duration: "0.5x node_monitor_grace_period"
  - name: until_later
    at: "2s"
    kind: bind_pod
    target: control_plane_0
    duration: "0.6x node_monitor_grace_period"
  - name: again
    at: "0.9x node_monitor_grace_period"
    kind: bind_pod
    target: same_as_for_a_while
  - name: silence
    at: "1.2x node_monitor_grace_period"
    kind: stop_process
    process: etcd
    target: etcd_majority
    duration: "1.2x node_monitor_grace_period"
  - at: "3x node_monitor_grace_period"
    kind: bind_pod
    target: same_as_until_later

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]
  objects: [Pod]

expect:
  guarantees: [checkpoints_follow, no_acknowledged_write_lost, objects_preserved, checkpoints_settled, no_double_control_plane, nothing_left_behind]

deadline: "400s"
