# The control plane has stopped behaving like the previous minor version when its owner asks for a newer patch. There is no second trial, however long
# the proving time. Afterwards the cluster may go back to the release that it ran before, although another one was begun in between.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-overtaken-after-trial
behaviours: [U1, U10]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 0
  release: v1.32.13

releases:
  - version: v1.33.12
  - version: v1.33.13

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
    to: v1.33.12
    proving_time: "1s"
  - when: version_operator:component_started:kubelet
    kind: upgrade_cluster
    target: all_nodes
    to: v1.33.13
    proving_time: "1h"
  - when: version_operator:upgrade_completed
    kind: upgrade_cluster
    target: all_nodes
    to: previous

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "10m"
