# yaml-language-server: $schema=../schema.json
# A cluster gets the second worker that its topology asks for.
# Small enough for `skidpad explore --trials`.
name: trials-plane-mover
behaviours: [P3]
drivers: [sim, process]
topology: {etcd: 1, control_plane: 1, workers: 1}
controllers:
  plane_mover: {}
workload: {}
faults:
  - {kind: move_planes, target: control_plane_0, to: overlapping-planes, etcd: 1, control_plane: 1, workers: 2}
expect:
  guarantees: [topology_reached]
