# Many calls of the bootstrapper time out, or lose their answers. All objects are created all the same, etcd moves into its pods, and the
# temporary control plane leaves only when the cluster's own is ready.
#
# yaml-language-server: $schema=../schema.json
name: bootstrap-on-a-bad-day
behaviours: [B6, B8]
drivers: [sim]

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

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - kind: disturb_calls
    target: control_plane_0
    process: skidpad_bootstrap
    how: timed_out
    each_once: true
    during: bootstrap
    duration: "5m"
    until_recovered: true
  - kind: disturb_calls
    target: control_plane_0
    process: skidpad_bootstrap
    how: answer_lost
    chance: "25%"
    during: bootstrap
    duration: "5m"
    until_recovered: true

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

expect:
  guarantees: [etcd_handed_over, checkpoints_settled, nothing_left_behind]

deadline: "10m"
