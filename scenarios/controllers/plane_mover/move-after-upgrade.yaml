# Machines that a move adds after an upgrade run the new release from their first start.
#
# yaml-language-server: $schema=../schema.json
name: move-after-upgrade
behaviours: [P3]

topology: {type: overlapping-planes, etcd: 1, control_plane: 2, workers: 1}

faults:
  - {at: "2s", kind: upgrade_cluster, target: all_nodes, to: next}
  - {when: recovered, kind: move_planes, target: control_plane_0, to: overlapping-planes, workers: 2}

expect:
  guarantees: [upgrade_completes, planes_moved_safely, topology_reached, no_acknowledged_write_lost, nothing_left_behind]
