# During an upgrade the API server is down whose turn would be last. It is exchanged next, before a sound one is taken away.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-beside-dead-server
behaviours: [U1, U3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 3
  workers: 0

controllers:
  version_operator: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:component_started:kube_apiserver
    at: "2s"
    kind: kill_process
    target: control_plane_2
    process: kube_apiserver
    duration: "20s"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
