# yaml-language-server: $schema=../schema.json
# An etcd cluster grows and shrinks, and the metrics count each step once.
# Small enough for `skidpad explore --trials`.
name: trials-etcd-operator
behaviours: [O5]
drivers: [sim, process]
topology: {etcd: 1, control_plane: 1, workers: 3}
controllers:
  etcd_operator: {size: 1}
workload: {}
faults:
  - {kind: change_etcd, target: all_workers, size: 3}
  - {when: recovered, kind: change_etcd, target: all_workers, size: 1}
expect:
  guarantees: [no_healthy_voter_removed]
