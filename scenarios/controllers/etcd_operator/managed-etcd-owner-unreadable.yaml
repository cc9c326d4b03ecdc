# The sole member starts again after a power cut, and the file that names the owner of its data cannot be read at first. The data is not taken for
# another cluster's.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-owner-unreadable
behaviours: [E17]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

controllers:
  etcd_operator:
    size: 1

workload:
  traffic:
    - kind: etcd
      keys: 4
      clients: 1
      every: "1s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: power_off
    target: worker_0
    duration: "10s"

mishaps:
  - process: etcd_operator
    call: "READ /*.owner"
    skip: 1   # the member's first start
    how: failing

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [no_acknowledged_write_lost, nothing_left_behind]

deadline: "5m"
