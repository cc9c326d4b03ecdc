# A single node with a self-hosted control plane is upgraded to the next minor version of Kubernetes. Each component is away while its
# successor starts, even the scheduler that would have to place its own successor: a rescue pod stands in for it.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-standalone
behaviours: [U1, U3, U8, R8]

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
