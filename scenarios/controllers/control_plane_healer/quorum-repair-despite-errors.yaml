# The survivor's etcd restarts without a quorum, so it answers nobody, and calls to the machine provider fail. The healer still repairs
# the quorum from the survivor's data.
#
# yaml-language-server: $schema=../schema.json
name: quorum-repair-despite-errors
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
    kind: destroy_machine
    target: control_plane_1
  - kind: destroy_machine
    target: control_plane_2
  - kind: kill_process
    target: control_plane_0
    process: etcd
  - kind: machines_unreliable
    target: control_plane_0
    chance: "30%"
    duration: "12x healer_poll_interval"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

expect:
  guarantees: [only_writes_since_snapshot_lost, quorum_repair_safe, quorum_repair_keeps_newest, etcd_members_listed, nothing_left_behind]
  end: ["control-plane machines replaced: 2"]

deadline: "3x floor + 10m"
