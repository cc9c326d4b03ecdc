# Under a scale policy etcd stops where its hosts end, and grows when it gets more. A spec that cannot be met is refused.
#
# yaml-language-server: $schema=../schema.json
name: etcd-scale-policy
behaviours: [P3, P4]

topology: {type: standalone, etcd: 1, control_plane: 1, workers: 0}

controllers:
  plane_mover: {etcd_min: 1, etcd_max: 3, etcd_increment: 2}

workload:
  traffic:
    - {kind: etcd, keys: 2, clients: 1, every: "0.1x node_monitor_grace_period"}

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - when: {kind: ClusterTopology, name: cluster, condition: ScaleLocked}
    kind: patch
    object: {kind: ClusterTopology, name: cluster}
    patch: {spec: {controlPlane: 3}}
  - when: "plane_mover:move_refused"
    kind: patch
    object: {kind: ClusterTopology, name: cluster}
    patch: {spec: {type: overlapping-planes}}

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]
  objects: [ClusterTopology]

probes:
  - {kind: api_write, name: api, interval: "1s", timeout: "1s"}

expect:
  gap_max: {api: "1x etcd_election_timeout + 5s"}
  guarantees: [planes_moved_safely, topology_reached, planes_respected, never_below_quorum, no_acknowledged_write_lost, linearizable, nothing_left_behind]

deadline: "2x toleration + 8m"
