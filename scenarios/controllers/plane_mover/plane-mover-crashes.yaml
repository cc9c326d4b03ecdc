# The plane mover is killed again and again while it takes a standalone cluster to separated planes, and each new leader goes on.
#
# yaml-language-server: $schema=../schema.json
name: plane-mover-crashes
behaviours: [P3]

topology: {type: standalone, etcd: 1, control_plane: 1, workers: 0}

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
  - {at: "2s", kind: move_planes, target: control_plane_0, to: separated-planes, etcd: 1, control_plane: 1}
  - {when: "plane_mover:adding_machine", kind: kill_process, target: plane_mover_leader, process: plane_mover}
  - {when: "plane_mover:learner_added", kind: kill_process, target: plane_mover_leader, process: plane_mover}
  - {when: "plane_mover:repointing_server", kind: kill_process, target: plane_mover_leader, process: plane_mover}
  - {when: "plane_mover:leadership_moved", kind: kill_process, target: plane_mover_leader, process: plane_mover}
  - {when: "plane_mover:moving_workload", kind: kill_process, target: plane_mover_leader, process: plane_mover}
  - {when: "plane_mover:removing_machine", kind: kill_process, target: plane_mover_leader, process: plane_mover}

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

deadline: "3x toleration + 8m"
