# The first control-plane machine is wiped and set up to recover the control plane, although the other one still serves: recovery is
# refused, no temporary control plane starts next to the running one, and the machine joins like any other.
#
# yaml-language-server: $schema=../schema.json
name: first-control-plane-machine-wiped
behaviours: [R7]

topology:
  type: separated-planes
  etcd: 3
  control_plane: 2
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
  - name: loss
    at: "3x node_monitor_grace_period"
    kind: reinstall_machine
    target: control_plane_0

blast_radius:
  nodes: 1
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
    web: "2s"  # none expected; leaves room for late probes on a busy machine
  guarantees: [checkpoints_follow, no_acknowledged_write_lost, objects_preserved, checkpoints_settled, no_double_control_plane, nothing_left_behind]

deadline: "400s"
