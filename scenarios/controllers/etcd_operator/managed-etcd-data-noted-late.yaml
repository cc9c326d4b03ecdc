# The etcd operator's first try to note that a new member has data fails. When that member later loses its disk, it is still replaced at once.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-data-noted-late
behaviours: [E6]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3

steady_state:
  hold: "5s"
  within: "4m"
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: reinstall_machine
    target: worker_1
  - when: recovered
    kind: reinstall_machine
    target: worker_1

mishaps:
  - process: etcd_operator
    call: "PATCH /api/v1/namespaces/kube-system/configmaps/*"
    skip: 3   # those of the first three members
    how: failing

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  recovered_within: "35s"
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
