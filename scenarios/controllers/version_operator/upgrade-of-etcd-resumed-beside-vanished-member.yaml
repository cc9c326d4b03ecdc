# The upgrade of etcd is paused, and a machine with a member is switched off and its Node deleted. When the upgrade is resumed, the member
# has no pod any more, but still counts: no other one is taken away.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-of-etcd-resumed-beside-vanished-member
behaviours: [U1, U15]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0
  etcd_release: "3.5.4"

releases:
  - version: next_patch
    etcd: ["3.5.33"]

controllers:
  version_operator:
    progress_deadline: "40s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all
  etcd_healthy: all

faults:
  - at: "1s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:etcd_upgrade_started
    kind: upgrade_cluster
    target: all_nodes
    paused: true
  - after: "20s"
    kind: power_off
    target: control_plane_2
    duration: "3m"
  - after: "1s"
    kind: delete_node
    target: control_plane_2
  - after: "2m"
    kind: upgrade_cluster
    target: all_nodes
    paused: false

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]
  objects: [Node]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
