# While a worker is lost and replaced, the node healer's calls to the API meet one problem after another: conflicts, refusals, missing
# answers, late events, and lists that are outdated or expire halfway. It may take longer, but it does exactly what it would do without
# them.
#
# yaml-language-server: $schema=../schema.json
name: healer-calls-disturbed
behaviours: [O3, O4]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  node_healer: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 4
      service: web

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "2s"
    kind: disturb_calls
    how: events_stop
    target: node_healer_leader
    process: node_healer
    duration: "30s"
  - at: "3s"
    kind: destroy_machine
    target: worker_0
  - kind: disturb_calls
    how: answer_lost
    chance: "40%"
    target: node_healer_leader
    process: node_healer
    duration: "1m"
  - kind: disturb_calls
    how: conflict
    chance: "40%"
    target: node_healer_leader
    process: node_healer
    duration: "2m"
  - kind: disturb_calls
    how: pages_expire
    target: node_healer_leader
    process: node_healer
    duration: "2m"
  - after: "1m"
    kind: disturb_calls
    how: throttled
    chance: "40%"
    target: node_healer_leader
    process: node_healer
    duration: "1m"
  - kind: disturb_calls
    how: events_late
    target: node_healer_leader
    process: node_healer
    duration: "2m"

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "2x floor + 10m"
