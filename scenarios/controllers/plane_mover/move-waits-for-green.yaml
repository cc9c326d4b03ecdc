# A move takes no step while a member is down or while it is paused, and is taken back when its administrator changes their mind.
#
# yaml-language-server: $schema=../schema.json
name: move-waits-for-green
behaviours: [P3]

topology: {type: overlapping-planes, etcd: 3, control_plane: 3, workers: 1}

controllers:
  node_healer: {}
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
  - {at: "2s", kind: move_planes, target: control_plane_0, to: separated-planes, etcd: 1}
  - {when: "plane_mover:member_promoted", kind: power_off, target: control_plane_2, duration: "2x node_monitor_grace_period + 10s"}
  - {when: "plane_mover:removing_member", kind: move_planes, target: control_plane_0, paused: true}
  - {when: recovered, kind: move_planes, target: control_plane_0, to: overlapping-planes, paused: false}

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]
  objects: [ClusterTopology]

probes:
  - {kind: api_write, name: api, interval: "1s", timeout: "1s"}
  - {kind: http, name: web, service: web, interval: "1s", timeout: "1s"}

expect:
  gap_max: {api: "30s"}
  guarantees: [planes_moved_safely, topology_reached, planes_respected, never_below_quorum, no_acknowledged_write_lost, linearizable, nothing_left_behind]

deadline: "4x toleration + 12m"
