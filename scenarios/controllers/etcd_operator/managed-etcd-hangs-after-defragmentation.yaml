# The members have been defragmented, the leader last. Later the member that came last hangs. Its silence is no longer excused, and it is replaced. The
# first fault only serves to name the leader.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-hangs-after-defragmentation
behaviours: [E3, E24]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  etcd_operator:
    size: 3

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - name: last
    at: "1s"
    kind: packet_delay
    target: managed_etcd_leader
    delay: "1ms"
    duration: "1s"
  - after: "2s"
    kind: fragment_etcd
    target: managed_etcd_all
  - after: "20x healer_poll_interval"
    kind: stop_process
    process: etcd
    target: same_as_last
    duration: "25x healer_poll_interval"

blast_radius:
  nodes: 4
  roles: [worker]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
