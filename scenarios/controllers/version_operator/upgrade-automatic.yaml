# A control plane of static pods installs a new patch release of Kubernetes by itself, once its owner allows that, and every node gets the
# new kubelet: users keep as many pods as their disruption budget demands.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-automatic
behaviours: [U1, U3, U5, U14]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 2

releases:
  - version: next_patch

controllers:
  version_operator: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 4
      available_min: 2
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
    automatic: true
    delay: "1s"

blast_radius:
  nodes: 5
  roles: [control_plane, etcd, worker]

probes:
  - name: api
    kind: api_write
    interval: "1s"
    timeout: "1s"

expect:
  guarantees:
    - releases_in_order
    - release_status_truthful
    - upgrades_whole
    - only_differences_exchanged
    - api_served_through_upgrades
    - disruption_budget_kept
    - no_acknowledged_write_lost
    - nothing_left_behind

deadline: "30m"
