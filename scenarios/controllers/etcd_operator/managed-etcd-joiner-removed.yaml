# An etcd cluster grows. The host of the new member loses power, and its Node is deleted, before that member has a vote. The member and its
# pod are removed, and another host is tried.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-joiner-removed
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
  - at: "2s"
    kind: change_etcd
    target: managed_etcd_all
    size: 5
  - name: loss
    when: "etcd_operator:new_member_added"
    at: "500ms"
    kind: power_off
    target: worker_3
    duration: "30x healer_poll_interval"
  - kind: delete_node
    target: same_as_loss

blast_radius:
  nodes: 6
  roles: [worker]
  objects: [Node]

expect:
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
