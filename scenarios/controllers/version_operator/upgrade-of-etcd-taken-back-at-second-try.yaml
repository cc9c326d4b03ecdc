# A release of etcd does not come up, and the machine provider refuses changes just when it is to be taken back. The operator asks again.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-of-etcd-taken-back-at-second-try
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
  hold: "15s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all
  etcd_healthy: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:etcd_member_replaced
    kind: upgrade_cluster
    target: all_nodes
    paused: false   # changes nothing: the next fault waits for the second member
  - when: version_operator:etcd_member_replaced
    kind: kill_process
    target: etcd_follower
    process: etcd
    duration: "3m"
  - after: "5s"
    kind: machines_locked
    target: control_plane_0
    duration: "50s"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
