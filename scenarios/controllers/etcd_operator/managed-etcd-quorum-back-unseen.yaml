# An etcd cluster loses its quorum, and then the operator is unable to look for a long time. Meanwhile the quorum comes back, and is lost for good.
# The time in which it did not look is no part of the grace period.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-quorum-back-unseen
behaviours: [E12, E13]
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
    grace: "12x healer_poll_interval + 20s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - name: outage
    at: "2s"
    kind: stop_process
    target: managed_etcd_majority
    process: etcd
    duration: "4x healer_poll_interval + 5s"
  - when: etcd_operator:quorum_lost
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    calls: "list pods"
    duration: "14x healer_poll_interval + 25s"
  - after: "10x healer_poll_interval + 18s"
    kind: reinstall_machine
    target: same_as_outage

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
