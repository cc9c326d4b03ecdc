# All scheduler and controller-manager pods are deleted at once: they come back without human help, created either by the terminating ones
# or, if nothing is left to create and schedule pods, by a rescue pod of each.
#
# yaml-language-server: $schema=../schema.json
name: scheduler-and-controller-manager-deleted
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
  - name: schedulers
    at: "5s"
    kind: delete_pods
    process: kube_scheduler
    target: all_control_planes
  - name: managers
    after: "0s"
    kind: delete_pods
    process: kube_controller_manager
    target: all_control_planes

blast_radius:
  nodes: 3
  roles: [control_plane]
  objects: [Pod]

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
