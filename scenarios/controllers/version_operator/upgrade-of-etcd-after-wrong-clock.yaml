# The operator's clock is ahead during one upgrade of the cluster's etcd, so its backup is dated in the future. The next upgrade, when the clock is
# right again, takes a backup of its own all the same.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-of-etcd-after-wrong-clock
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
    etcd: ["3.5.33"]
  - version: v1.32.15
    etcd: ["3.6.6"]

controllers:
  version_operator: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: v1.32.14
  - when: version_operator:component_started:kube_scheduler
    kind: process_clock_jump
    target: all_control_planes
    process: version_operator
    offset: "1h"
    duration: "10m"
    until_recovered: true
  - when: recovered
    kind: upgrade_cluster
    target: all_nodes
    to: v1.32.15

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "30m"
