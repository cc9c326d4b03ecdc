# While an upgrade of an etcd cluster waits for its backup, some calls of the operator fail, a member's pod is deleted and another member loses
# its disk. Both come back in the old release; the upgrade begins only after a backup.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-repaired-before-upgrade
behaviours: [U15, E3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  etcd_operator:
    size: 3
    backup_every: "60x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 4
      every: "1s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: backup_store
    target: control_plane_0
    trouble: refusing
    duration: "24x healer_poll_interval + 5s"
  - after: "1s"
    kind: change_etcd
    target: managed_etcd_all
    version: next
  - after: "10ms"
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    chance: "15%"
    spare_leases: true
    duration: "18x healer_poll_interval"
  - after: "1x healer_poll_interval"
    kind: delete_pods
    target: managed_etcd_follower
    process: etcd
  - when: etcd_operator:member_started
    at: "6x healer_poll_interval + 2s"
    kind: reinstall_machine
    target: managed_etcd_follower

blast_radius:
  nodes: 5
  roles: [worker, control_plane]
  objects: [Pod]

expect:
  guarantees: [upgrade_in_order, no_acknowledged_write_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "20m"
