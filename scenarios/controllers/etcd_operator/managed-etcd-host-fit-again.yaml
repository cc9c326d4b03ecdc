# A new etcd member did not start on a worker that the others could not reach for a while. More than ten minutes later that worker is the last
# one left in its zone, and a member is lost there: it gets another chance, since a zone without a member is worse.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-host-fit-again
behaviours: [E3, E6]
drivers: [sim]   # it takes twenty minutes

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 8
  zones: 3

controllers:
  etcd_operator:
    size: 3

workload:
  traffic:
    - kind: etcd
      keys: 4
      clients: 4
      every: "1s"

steady_state:
  hold: "5s"
  within: "4m"
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: power_off
    target: worker_3   # it has a member, in zone 2 with the next two
    duration: "18m"
  - when: etcd_operator:new_member_added
    kind: partition
    target: worker_4
    from: all_workers
    duration: "2m"
  - after: "13m"
    kind: power_off
    target: worker_5
    duration: "3m"

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  recovered_within: "25m"
  guarantees: [no_acknowledged_write_lost, linearizable, no_healthy_voter_removed, nothing_left_behind]

deadline: "40m"
