# All schedulers freeze twice, each time too briefly for a pod to be made in their place: the checkpointers do not add up these absences.
#
# yaml-language-server: $schema=../schema.json
name: schedulers-come-and-go
behaviours: [R8]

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
  - name: late                # the cluster is self-hosted only when this one serves as well
    during: pivot
    kind: stop_process
    process: kube_controller_manager
    target: control_plane_2
    duration: "0.6x node_monitor_grace_period"
  - at: "2s"
    kind: stop_process
    process: kube_scheduler
    target: all_control_planes
    duration: "1.4x node_monitor_grace_period"
  - when: recovered
    at: "0.5x node_monitor_grace_period"
    kind: stop_process
    process: kube_scheduler
    target: all_control_planes
    duration: "1.4x node_monitor_grace_period"

blast_radius:
  nodes: 3
  roles: [control_plane]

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

deadline: "12x node_monitor_grace_period"
