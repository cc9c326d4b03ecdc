# Separated planes shrink to a single node while users work. The newest machines go first, and no healer brings them back.
#
# yaml-language-server: $schema=../schema.json
name: separated-to-standalone
behaviours: [P3]

topology: {type: separated-planes, etcd: 3, control_plane: 2, workers: 2}

controllers:
  node_healer: {}
  control_plane_healer: {}
  plane_mover: {}

workload:
  deployments:
    - {name: web, image: echo, replicas: 2, service: web}
  traffic:
    - {kind: api, keys: 2, clients: 1, watchers: 1, every: "0.1x node_monitor_grace_period"}

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - {at: "2s", kind: move_planes, target: control_plane_0, to: standalone, workers: 0}

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]
  objects: [ClusterTopology]

probes:
  - {kind: api_write, name: api, interval: "1s", timeout: "1s"}
  - {kind: http, name: web, service: web, interval: "1s", timeout: "1s"}

expect:
  gap_max: {api: "1x etcd_election_timeout + 5s", web: "1x etcd_election_timeout + 5s"}
  guarantees: [planes_moved_safely, topology_reached, planes_respected, never_below_quorum, no_acknowledged_write_lost, linearizable, nothing_left_behind]

deadline: "6x toleration + 15m"
