# yaml-language-server: $schema=../schema.json
# A destroyed control-plane node is replaced.
# Small enough for `skidpad explore --trials`.
name: trials-control-plane-healer
behaviours: [N4]
drivers: [sim, process]
topology: {etcd: 3, control_plane: 3, workers: 0}
controllers:
  control_plane_healer: {}
workload: {}
faults:
  - {kind: destroy_machine, target: control_plane_2}
expect:
  guarantees: [never_below_quorum]
