# A control-plane machine is destroyed. Its etcd member and its Node are removed, and a new machine joins with a member of its own. The API
# keeps serving, and no acknowledged write is lost.
#
# yaml-language-server: $schema=../schema.json
name: control-plane-node-replaced
behaviours: [N4, N5]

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
  - name: loss
    at: "2s"
    kind: destroy_machine
    target: one_control_plane

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

probes:
  - name: api
    kind: api_read
    interval: "500ms"
    timeout: "1s"

expect:
  downtime_max:
    api: "30s"
  guarantees: [no_acknowledged_write_lost, linearizable, watches_complete, etcd_members_listed, removal_keeps_quorum, members_match_machines, control_plane_one_at_a_time, nothing_left_behind]
  end: ["control-plane machines replaced: 1"]

deadline: "2x floor + 5m"
