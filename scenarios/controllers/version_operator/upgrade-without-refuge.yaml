# During an upgrade many calls of the version operator fail, and one of two workers is closed for maintenance. Components go in their order all
# the same, and the pods of the other worker stay where they are, since they could run nowhere else.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-without-refuge
behaviours: [U1, U3, N8]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  version_operator: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 4
      service: web
    - name: slow  # a drain waits for it, and so costs web more than the restart of the kubelet does
      image: echo
      replicas: 2
      slow_to_end: true

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all
  pods_ready: all

faults:
  - at: "2s"
    kind: disturb_calls
    target: all_control_planes
    process: version_operator
    how: failing
    chance: "20%"
    spare_leases: true
    duration: "10m"
    until_recovered: true
  - after: "1s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:api_server_replaced
    kind: drain_node
    target: worker_1
    duration: "10m"
    until_recovered: true

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]
  objects: [Pod]

probes:
  - name: web
    kind: http
    service: web
    interval: "1s"
    timeout: "1s"

expect:
  downtime_max:
    web: "1x probe_period + 5s"  # the kubelet of all pods restarts, and they are not Ready until it has probed them
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
