# Three of five control-plane machines are destroyed, and one survivor lags behind. The healer restarts etcd from the other one, and
# replaces the one that lagged.
#
# yaml-language-server: $schema=../schema.json
name: quorum-repaired-from-newest
behaviours: [E13]

topology:
  type: overlapping-planes
  etcd: 5
  control_plane: 5
  workers: 1

controllers:
  control_plane_healer:
    repair_quorum: true
    snapshot_every: "0s"

workload:
  traffic:
    - kind: api
      clients: 2
      keys: 8
      every: "0.1x node_monitor_grace_period"

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2x healer_poll_interval"
    kind: partition
    target: control_plane_0
    from: all_control_planes
    duration: "3x healer_poll_interval"
  - at: "4x healer_poll_interval"
    kind: destroy_machine
    target: control_plane_2
  - kind: destroy_machine
    target: control_plane_3
  - kind: destroy_machine
    target: control_plane_4

blast_radius:
  nodes: 5
  roles: [control_plane, etcd]

expect:
  guarantees: [only_writes_since_snapshot_lost, quorum_repair_safe, quorum_repair_keeps_newest, etcd_members_listed, nothing_left_behind]
  end: ["control-plane machines replaced: 4"]

deadline: "3x floor + 10m"
