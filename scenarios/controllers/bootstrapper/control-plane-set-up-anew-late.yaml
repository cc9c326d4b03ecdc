# The control-plane machines are reinstalled exactly as on their first day, long after the certificates of that day have expired: the
# control plane is recovered from etcd, and their kubelets are admitted all the same.
#
# yaml-language-server: $schema=../schema.json
name: control-plane-set-up-anew-late
behaviours: [R1, B10]
drivers: [sim]

topology:
  type: separated-planes
  etcd: 1
  control_plane: 2
  workers: 1
  hosting: self_hosted
  certificate_lifetime: "25m"

workload:
  traffic:
    - kind: api
      clients: 1
      keys: 4
      every: "10s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - name: loss
    at: "40m"
    kind: reinstall_machine
    target: all_control_planes

blast_radius:
  nodes: 2
  roles: [control_plane]

expect:
  guarantees: [no_acknowledged_write_lost, objects_preserved, nothing_left_behind]

deadline: "70m"
