# yaml-language-server: $schema=../schema.json
# A destroyed worker is replaced, and the metrics count it once.
# Small enough for `skidpad explore --trials`.
name: trials-node-healer
behaviours: [N1, O5]
drivers: [sim, process]
topology: {etcd: 1, control_plane: 1, workers: 3}
controllers:
  node_healer: {}
workload: {}
faults:
  - {kind: destroy_machine, target: worker_0}
expect:
  guarantees: [nothing_left_behind]
