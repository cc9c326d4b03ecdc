# yaml-language-server: $schema=../schema.json
# A cluster of one node is upgraded.
# Small enough for `skidpad explore --trials`.
name: trials-version-operator
behaviours: [U1, O5]
drivers: [sim, process]
topology: {etcd: 1, control_plane: 1, workers: 0}
controllers:
  version_operator: {}
workload: {}
faults:
  - {kind: upgrade_cluster, target: all_nodes, to: next}
expect:
  guarantees: [upgrade_completes]
