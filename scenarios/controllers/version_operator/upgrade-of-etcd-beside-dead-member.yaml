# A member of etcd that still has the old release is down for longer than the deadline of the upgrade. That is not the new release's fault:
# the operator waits, and then goes on.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-of-etcd-beside-dead-member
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
    kind: stop_process
    target: etcd_follower
    process: etcd
    duration: "70s"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
