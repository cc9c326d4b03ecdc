# Most control-plane machines are destroyed, and with them etcd's quorum. The healer restarts etcd from the survivor without the API, and
# replaces the machines. Only writes that the survivor had not committed may be lost.
#
# yaml-language-server: $schema=../schema.json
name: quorum-repaired
behaviours: [E13]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1

controllers:
  control_plane_healer:
    repair_quorum: true

workload:
  traffic:
    - kind: api
      clients: 4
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
    kind: destroy_machine
    target: etcd_majority

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

probes:
  - name: api
    kind: api_read
    interval: "1s"
    timeout: "1s"

expect:
  downtime_max:
    api: "2x healer_poll_interval + 3m"
  guarantees: [only_writes_since_snapshot_lost, quorum_repair_safe, quorum_repair_keeps_newest, etcd_members_listed, nothing_left_behind]
  end: ["control-plane machines replaced: 2"]

deadline: "3x floor + 10m"
