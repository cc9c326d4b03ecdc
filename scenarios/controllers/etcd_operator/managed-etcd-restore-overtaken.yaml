# A restored cluster cannot grow back to its size, since a host is away, and its owner asks for a second restore. The first one is not run again: that
# would undo the second.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-overtaken
behaviours: [K9, K11]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3
    backup_every: "2x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "5x healer_poll_interval"
    kind: restore_etcd
    target: all_workers
  - when: etcd_operator:recovery_finished
    kind: stop_process
    process: kubelet
    target: worker_2
    duration: "5x healer_poll_interval"
  - when: etcd_operator:backup_succeeded
    kind: restore_etcd
    target: all_workers

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [nothing_left_behind]

deadline: "15m"
