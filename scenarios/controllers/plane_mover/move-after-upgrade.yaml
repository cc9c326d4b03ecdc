# Machines that a move adds after an upgrade run the new release from their first start.
#
# yaml-language-server: $schema=../schema.json
name: move-after-upgrade
behaviours: [P3]

topology: {type: overlapping-planes, etcd: 1, control_plane: 2, workers: 1}

controllers:
  node_healer: {}
  version_operator: {}
  plane_mover: {}

workload:
  deployments:
    - {name: web, image: echo, replicas: 2, service: web}
  traffic:
    - {kind: api, keys: 2, clients: 1, every: "0.1x node_monitor_grace_period"}

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - {at: "2s", kind: upgrade_cluster, target: all_nodes, to: next}
  - {when: recovered, kind: move_planes, target: control_plane_0, to: overlapping-planes, workers: 2}

blast_radius:
  nodes: 5
  roles: [control_plane, etcd, worker]
  objects: [ClusterTopology]

probes:
  - {kind: api_write, name: api, interval: "1s", timeout: "1s"}

expect:
  guarantees: [upgrade_completes, planes_moved_safely, topology_reached, no_acknowledged_write_lost, nothing_left_behind]

deadline: "6x toleration + 15m"
