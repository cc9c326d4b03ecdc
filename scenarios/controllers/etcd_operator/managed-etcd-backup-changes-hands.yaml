# Twice the operator loses the lead while a backup waits for a silent store. Whichever instance leads afterwards, one that had been taking a
# backup or not, goes on with the backups.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-backup-changes-hands
behaviours: [K3]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3
    backup_every: "1x healer_poll_interval + 1s"

steady_state:
  hold: "4x healer_poll_interval + 10s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: backup_store
    target: control_plane_0
    trouble: silent
    duration: "2x healer_poll_interval + 2x leader_lease_duration"
  - after: "1x healer_poll_interval + 2s"
    kind: stop_process
    target: etcd_operator_leader
    process: etcd_operator
    duration: "1.5x leader_lease_duration"
  - when: recovered
    at: "3x healer_poll_interval + 2x leader_lease_duration"
    kind: backup_store
    target: control_plane_0
    trouble: silent
    duration: "2x healer_poll_interval + 2x leader_lease_duration"
  - after: "1x healer_poll_interval + 2s"
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    duration: "1.5x leader_lease_duration"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
