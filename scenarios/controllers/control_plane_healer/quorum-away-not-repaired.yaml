# etcd loses its quorum to a partition, and later to a power cut during which the machine provider lists nothing for a while. The machines
# still exist, so the healer waits, and no write is lost.
#
# yaml-language-server: $schema=../schema.json
name: quorum-away-not-repaired
behaviours: [R7]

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
    kind: partition
    target: control_plane_0
    from: all_control_planes
    duration: "8x healer_poll_interval"
  - kind: partition
    target: control_plane_1
    from: control_plane_2
    duration: "8x healer_poll_interval"
  - at: "22x healer_poll_interval"
    kind: power_off
    target: etcd_majority
    duration: "8x healer_poll_interval"
  - kind: machines_unlisted
    target: control_plane_0
    duration: "4x healer_poll_interval"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, quorum_repair_safe, etcd_members_listed, nothing_left_behind]
  end: ["control-plane machines replaced: 0"]

deadline: "3x floor + 10m"
