# No node is labelled as control plane any more when control-plane pods have to be rescheduled: they wait and say why, instead of running
# among the users' pods, until the label is back.
#
# yaml-language-server: $schema=../schema.json
name: control-plane-label-missing
behaviours: [P1]

topology:
  type: separated-planes
  etcd: 1
  control_plane: 2
  workers: 2

controllers:
  node_healer:
    paused: true                # its pods are the ones to be scheduled

workload:
  deployments:
    - name: web
      image: echo
      replicas: 2
      service: web

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - name: unlabelled
    at: "2s"
    kind: mark_node
    target: all_control_planes
    mark: unlabel
    duration: "2x node_monitor_grace_period"
  - after: "1s"
    kind: delete_pods
    process: node_healer
    target: same_as_unlabelled
    optional: true   # if they run elsewhere already, the run goes on and fails for that

blast_radius:
  nodes: 2
  roles: [control_plane]
  objects: [Node, Pod]

probes:
  - name: web
    kind: http
    service: web
    interval: "250ms"
    timeout: "1s"

expect:
  downtime_max:
    web: "2s"  # none expected; leaves room for late probes on a busy machine
  guarantees: [planes_respected, objects_preserved, nothing_left_behind]

deadline: "6x node_monitor_grace_period + 1m"
