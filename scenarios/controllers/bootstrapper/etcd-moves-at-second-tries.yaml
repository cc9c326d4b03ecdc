# While etcd moves into its pods, each of the bootstrapper's changes of its members times out once. It asks again, and the first
# member ends only when it has been removed.
#
# yaml-language-server: $schema=../schema.json
name: etcd-moves-at-second-tries
behaviours: [B8]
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
  - kind: etcd_times_out
    target: all_etcd
    each_once: true
    during: bootstrap
    duration: "5m"
    until_recovered: true

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

expect:
  guarantees: [etcd_handed_over, checkpoints_settled, nothing_left_behind]

deadline: "10m"
