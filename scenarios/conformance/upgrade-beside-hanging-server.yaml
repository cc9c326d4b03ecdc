# During an upgrade the API server hangs whose turn would be last, and some calls of the operator fail. That server is exchanged next, before a
# sound one is taken away, and no component overtakes another.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-beside-hanging-server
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
  - when: version_operator:component_started:version_operator
    at: "1s"
    kind: disturb_calls
    target: all_control_planes
    process: version_operator
    how: failing
    chance: "5%"
    spare_leases: true
    duration: "2m"
  - when: version_operator:component_started:kube_apiserver
    kind: stop_process
    target: control_plane_2
    process: kube_apiserver
    duration: "1m"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
