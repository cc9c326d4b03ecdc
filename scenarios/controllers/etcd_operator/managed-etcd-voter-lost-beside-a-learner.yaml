# A cluster grows from three members to five, and a voter is lost while the fourth still learns. The dead one is taken out, and the cluster grows on.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-voter-lost-beside-a-learner
behaviours: [E4, E8]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 6

controllers:
  etcd_operator:
    size: 3

steady_state:
  hold: "5s"
  within: "4m"
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: change_etcd
    target: managed_etcd_all
    size: 5
  - when: etcd_operator:new_member_added
    kind: power_off
    target: worker_1
    duration: "15x healer_poll_interval"

blast_radius:
  nodes: 4
  roles: [worker]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
