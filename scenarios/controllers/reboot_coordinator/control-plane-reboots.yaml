# All control-plane nodes need a reboot, including those that the coordinator runs on. etcd keeps its quorum, and no write is lost.
#
# yaml-language-server: $schema=../schema.json
name: control-plane-reboots
behaviours: [N8, N9]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1

controllers:
  reboot_coordinator: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 2
      available_min: 1
      service: web
  traffic:
    - kind: api
      clients: 2
      keys: 4
      every: "1s"

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - kind: request_reboot
    target: all_control_planes

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]
  objects: [Node]

expect:
  guarantees: [reboots_coordinated, drained_before_reboot, reboots_complete, never_below_quorum, no_acknowledged_write_lost, nothing_left_behind]

deadline: "30x node_monitor_grace_period + 3m"
