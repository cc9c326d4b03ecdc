# A cluster that began on one node survives the loss of each host once it has moved, and the healer replaces its first machine.
#
# yaml-language-server: $schema=../schema.json
name: moved-planes-survive
behaviours: [P2, P3]

topology: {type: standalone, etcd: 1, control_plane: 1, workers: 0}

controllers:
  control_plane_healer: {}
  plane_mover: {}

workload:
  traffic:
    - {kind: api, keys: 2, clients: 1, every: "0.1x node_monitor_grace_period"}

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - {at: "2s", kind: move_planes, target: control_plane_0, to: overlapping-planes}
  - {when: recovered, kind: power_off, target: control_plane_1, duration: "2x node_monitor_grace_period"}
  - {when: recovered, kind: power_off, target: control_plane_2, duration: "2x node_monitor_grace_period"}
  - {when: recovered, kind: destroy_machine, target: control_plane_0}

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]
  objects: [ClusterTopology]

probes:
  - {kind: api_write, name: api, interval: "1s", timeout: "1s"}

expect:
  gap_max: {api: "30s"}
  guarantees: [planes_moved_safely, topology_reached, planes_respected, never_below_quorum, no_acknowledged_write_lost, linearizable, nothing_left_behind]

deadline: "6x toleration + 15m"
