# Alice asks for an upgrade and Bob withdraws it. Carol asks again, and Dave overtakes her with a newer release. The history tells when each
# upgrade began and ended, how it ended, and who asked.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-history
behaviours: [U20]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1
  release: v1.32.13

releases:
  - version: v1.32.14
  - version: v1.33.13

controllers:
  version_operator: {proving_time: "0s"}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - {at: "2s", kind: upgrade_cluster, target: all_nodes, to: v1.32.14, by: alice}
  - {when: "version_operator:component_started", kind: upgrade_cluster, target: all_nodes, to: previous, by: bob}
  - {when: "version_operator:rollback_completed", at: "2s", kind: upgrade_cluster, target: all_nodes, to: v1.32.14, by: carol}
  - {when: "version_operator:component_started", kind: upgrade_cluster, target: all_nodes, to: v1.33.13, by: dave}

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [upgrade_history_true, upgrades_whole]
  objects:
    - kind: ClusterVersion
      cel: "self.status.history.map(it, it.requestedBy + ' ' + it.state) == ['dave Completed', 'carol Partial', 'alice RolledBack', 'version-operator Completed']"

deadline: "30m"
