# The bootstrapper is killed at each of its different writes. Whenever it starts again it finds its temporary control plane and the objects
# so far, and goes on from there.
#
# yaml-language-server: $schema=../schema.json
name: bootstrapper-killed-at-each-write
behaviours: [B6]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1
  hosting: self_hosted

workload:
  deployments:
    - name: web
      image: echo
      replicas: 2
      service: web

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - kind: kill_at_each_write
    target: control_plane_0
    process: skidpad_bootstrap
    during: bootstrap
    duration: "5m"
    until_recovered: true

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

expect:
  guarantees: [checkpoints_settled, nothing_left_behind]

deadline: "10m"
