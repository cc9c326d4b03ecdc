# A release of the cluster's own etcd is taken back, since a member keeps ending. The next release of Kubernetes brings a newer one, and that is tried.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-of-etcd-after-a-failed-one
behaviours: [U1, U15]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0
  etcd_release: "3.5.4"
  release: v1.32.13

releases:
  - version: v1.32.14
    etcd: ["3.5.21"]
  - version: v1.32.15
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
    to: v1.32.14
  - when: version_operator:etcd_member_replaced
    kind: upgrade_cluster
    target: all_nodes
    paused: false   # changes nothing: the next fault waits for the second member
  - when: version_operator:etcd_member_replaced
    kind: kill_process
    target: etcd_follower
    process: etcd
    duration: "55s"
  - when: recovered
    kind: upgrade_cluster
    target: all_nodes
    to: v1.32.15

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  end: ["release of the cluster's etcd: 3.5.33"]
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
