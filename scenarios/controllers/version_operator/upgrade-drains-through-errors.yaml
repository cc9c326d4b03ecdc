# While a disruption budget holds up the drain of a worker, the operator's list of its pods fails. It does not take that for an empty node.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-drains-through-errors
behaviours: [U1, U9]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  version_operator: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 6
      available_min: 5
      service: web

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:component_started:kube_scheduler
    kind: disturb_calls
    target: all_control_planes
    process: version_operator
    how: failing
    calls: "list pods"
    each_once: true
    duration: "15m"
    until_recovered: true
  - when: version_operator:node_upgraded
    kind: stop_process
    target: control_plane_0
    process: kube_scheduler
    duration: "30s"

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, upgrade_completes, disruption_budget_kept, nothing_left_behind]

deadline: "30m"
