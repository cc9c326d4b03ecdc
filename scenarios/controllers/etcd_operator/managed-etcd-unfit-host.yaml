# A member of an etcd cluster has to be replaced, and the first host that comes into question cannot be reached by the others, though its kubelet
# reports as ever. The new member does not get ready there: the operator tries the next host instead of the same one again.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-unfit-host
behaviours: [E3, E6]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  etcd_operator:
    size: 3

workload:
  traffic:
    - kind: etcd
      keys: 8
      clients: 8
      every: "250ms"

steady_state:
  hold: "5s"
  within: "4m"
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: power_off
    target: managed_etcd_follower
    duration: "60x healer_poll_interval"
  - when: etcd_operator:new_member_added
    kind: partition
    target: worker_3
    from: all_workers
    duration: "60x healer_poll_interval"

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  recovered_within: "12x node_monitor_grace_period"
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "30m"
