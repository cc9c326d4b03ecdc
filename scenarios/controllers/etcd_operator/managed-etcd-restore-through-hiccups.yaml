# All members of an etcd cluster lose their disks, and the object store fails every few requests. A read that fails says nothing about a backup:
# the operator tries again and restores the newest one, not an older one that happened to be readable.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-through-hiccups
behaviours: [E16, K1, K3]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "3x healer_poll_interval"
    backup_every: "2x healer_poll_interval"

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 8
      every: "500ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "6x healer_poll_interval + 1s"
    kind: reinstall_machine
    target: managed_etcd_all
  - kind: backup_store
    target: control_plane_0
    trouble: hiccuping
    duration: "12x healer_poll_interval"

blast_radius:
  nodes: 4
  roles: [worker, control_plane]

expect:
  guarantees: [only_writes_since_snapshot_lost, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
