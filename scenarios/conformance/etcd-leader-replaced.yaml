# An administrator asks to replace the machine of etcd's leader. The leadership moves to another member before the old one is removed, so the
# API keeps serving.
#
# yaml-language-server: $schema=../schema.json
name: etcd-leader-replaced
behaviours: [N6]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1

controllers:
  control_plane_healer: {}

workload:
  traffic:
    - kind: api
      clients: 4
      keys: 8
      watchers: 2
      every: "0.2x node_monitor_grace_period"

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all
  probe_success: "100%"

faults:
  - at: "2s"
    kind: mark_node
    target: etcd_leader
    mark: replace

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]
  objects: [Node]

probes:
  - name: api
    kind: api_read
    interval: "500ms"
    timeout: "1s"

expect:
  downtime_max:
    api: "30s"
  guarantees: [no_acknowledged_write_lost, linearizable, watches_complete, never_below_quorum, etcd_members_listed, leadership_moved_first, members_match_machines, nothing_left_behind]
  end: ["control-plane machines replaced: 1"]

deadline: "1x healer_never_joined_after + 5m"
