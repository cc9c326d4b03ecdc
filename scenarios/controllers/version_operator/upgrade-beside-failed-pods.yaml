# Pods of the workload and of the version operator have failed, and stay in the API. An upgrade neither waits for them to leave their nodes
# nor takes them for instances of the old release.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-beside-failed-pods
behaviours: [U1]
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
      replicas: 2
      available_min: 1
      service: web

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: fail_pods
    target: worker_with_workload
    process: workload
  - kind: fail_pods
    target: version_operator_leader
    process: version_operator
  - when: recovered
    kind: upgrade_cluster
    target: all_nodes
    to: next

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]
  objects: [Pod]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
