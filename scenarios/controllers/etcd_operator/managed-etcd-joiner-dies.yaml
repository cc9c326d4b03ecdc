# An etcd cluster grows, and the host of the new member loses power when that member has started but has no vote yet, as the first try timed out. It is
# removed again, and another host is tried.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-joiner-dies
behaviours: [E9, E10]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 6

controllers:
  etcd_operator:
    size: 3

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 8
      every: "1s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "1s"
    kind: etcd_times_out
    target: all_workers
    each_once: true
    duration: "2x healer_poll_interval"
  - after: "1s"
    kind: change_etcd
    target: managed_etcd_all
    size: 5
  - when: "etcd_operator:new_member_added"
    at: "2s"
    kind: power_off
    target: worker_3
    duration: "30x healer_poll_interval"

blast_radius:
  nodes: 6
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
