# The owner of an etcd cluster requests a release that is too far ahead, and two of three members lose their disks. The survivor begins the cluster
# again in the old release.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-refused-release-in-recovery
behaviours: [U15, E13]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "1x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: change_etcd
    target: worker_0
    version: "3.6.0"
  - after: "2x healer_poll_interval + 2s"
    kind: reinstall_machine
    target: managed_etcd_majority
  - when: etcd_operator:recovery_finished
    kind: change_etcd
    target: worker_0
    version: first

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "4m"
