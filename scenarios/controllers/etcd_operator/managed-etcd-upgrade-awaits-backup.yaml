# The owner of an etcd cluster asks for the next release while the store for backups refuses all requests. The upgrade begins only when a
# backup has succeeded again.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-upgrade-awaits-backup
behaviours: [U15]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    backup_every: "60x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 4
      every: "500ms"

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
    duration: "4x healer_poll_interval + 5s"
  - after: "1s"
    kind: change_etcd
    target: managed_etcd_all
    version: next

blast_radius:
  nodes: 4
  roles: [worker, control_plane]

expect:
  guarantees: [upgrade_in_order, no_acknowledged_write_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
