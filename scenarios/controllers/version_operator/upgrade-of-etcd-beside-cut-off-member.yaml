# A member of etcd is cut off from its peers after its own upgrade, and still answers the operator. It knows no leader, so the other two hold the quorum
# alone, and neither is restarted until it is back.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-of-etcd-beside-cut-off-member
behaviours: [U1, U15]
drivers: [sim]

topology:
  type: separated-planes
  etcd: 3
  control_plane: 1
  workers: 1
  etcd_release: "3.5.4"

releases:
  - version: next_patch
    etcd: ["3.5.33"]

controllers:
  version_operator: {}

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
  - when: version_operator:etcd_member_replaced
    kind: partition
    target: etcd_0
    from: all_etcd
    duration: "90s"

blast_radius:
  nodes: 5
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
