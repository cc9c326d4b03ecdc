# The only survivor was cut off before the last snapshot was taken. The healer restores the snapshot, because it is newer.
#
# yaml-language-server: $schema=../schema.json
name: quorum-survivor-behind-snapshot
behaviours: [E13, R2]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1

controllers:
  control_plane_healer:
    repair_quorum: true
    snapshot_every: "2x healer_poll_interval"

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
    duration: "13x healer_poll_interval"
  - at: "12x healer_poll_interval"
    kind: destroy_machine
    target: control_plane_1
  - kind: destroy_machine
    target: control_plane_2

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

expect:
  guarantees: [only_writes_since_snapshot_lost, quorum_repair_safe, quorum_repair_keeps_newest, etcd_members_listed, nothing_left_behind]
  end: ["control-plane machines replaced: 2"]

deadline: "3x floor + 10m"
