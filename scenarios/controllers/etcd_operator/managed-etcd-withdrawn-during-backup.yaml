# The owner of an etcd cluster deletes its EtcdBackup while a backup waits for a frozen member. When the member answers, nothing is stored any more.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-withdrawn-during-backup
behaviours: [K7]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

controllers:
  etcd_operator:
    size: 1
    backup_every: "2s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: stop_process
    target: worker_0
    process: etcd
    duration: "1x healer_poll_interval + 10s"
  - after: "3s"
    kind: change_etcd
    target: worker_0
    backups: false

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
