# On a cluster's only node, the new scheduler needs a rescue pod to be placed. That comes in time although many of the checkpointer's looks fail.
#
# yaml-language-server: $schema=../schema.json
name: rescue-on-a-bad-day
behaviours: [R8]

topology:
  type: standalone
  etcd: 1
  control_plane: 1
  workers: 0
  hosting: self_hosted

releases:
  - version: next_minor

controllers:
  version_operator: {}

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
  - name: bad_day
    at: "500ms"
    kind: disturb_calls
    target: all_control_planes
    process: checkpointer
    how: failing
    calls: "get deployments"
    chance: "50%"
    duration: "15m"
    until_recovered: true
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: next

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

probes:
  - name: web
    kind: http
    service: web
    interval: "500ms"
    timeout: "1s"

expect:
  downtime_max:
    web: "1x probe_period + 5s"  # the only kubelet restarts, and pods are not Ready until it has probed them
  guarantees:
    - releases_in_order
    - release_status_truthful
    - upgrades_whole
    - only_differences_exchanged
    - no_acknowledged_write_lost
    - nothing_left_behind

deadline: "30m"
