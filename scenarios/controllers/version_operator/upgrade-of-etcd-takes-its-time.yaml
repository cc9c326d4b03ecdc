# The cluster's own etcd follows an upgrade. The first try of its backup times out, members hang for a while, and its owner pauses before
# the leader's turn. All that together takes longer than the deadline, but no single step does: there is a backup, and nothing is taken back.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-of-etcd-takes-its-time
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
    kind: etcd_times_out
    target: all_etcd
    each_once: true
    duration: "15m"
    until_recovered: true
  - after: "1s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:etcd_upgrade_started
    at: "2s"
    kind: stop_process
    target: etcd_follower
    process: etcd
    duration: "22s"
  - when: version_operator:etcd_member_replaced
    kind: stop_process
    target: etcd_follower
    process: etcd
    duration: "22s"
  - when: version_operator:etcd_member_replaced
    kind: upgrade_cluster
    target: all_nodes
    paused: true
  - after: "1m"
    kind: stop_process
    target: etcd_follower
    process: etcd
    duration: "22s"
  - after: "1s"
    kind: upgrade_cluster
    target: all_nodes
    paused: false

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
