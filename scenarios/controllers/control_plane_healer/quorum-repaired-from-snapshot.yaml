# Two of three control-plane machines are destroyed, and the survivor's log is unreadable. The healer restores the newest snapshot, and
# only later writes are lost.
#
# yaml-language-server: $schema=../schema.json
name: quorum-repaired-from-snapshot
behaviours: [R2]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1

controllers:
  control_plane_healer:
    repair_quorum: true
    snapshot_every: "4x healer_poll_interval"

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
  - at: "10x healer_poll_interval"
    kind: damage_etcd_log
    target: all_etcd
  - kind: destroy_machine
    target: etcd_majority

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

expect:
  guarantees: [only_writes_since_snapshot_lost, quorum_repair_safe, quorum_repair_keeps_newest, etcd_members_listed, nothing_left_behind]
  end: ["control-plane machines replaced: 2"]

deadline: "3x floor + 10m"
