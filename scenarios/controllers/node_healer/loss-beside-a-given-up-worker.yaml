# The owner asks six times for a worker's replacement, and calls it off. That does not count against the worker when it is lost: the healer gives
# up only when six machines have not joined in time. Another worker that is lost afterwards is replaced without delay.
#
# yaml-language-server: $schema=../schema.json
name: loss-beside-a-given-up-worker
behaviours: [N7]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer:
    max_unhealthy: 2
    unhealthy_after: "1x node_monitor_grace_period"
    never_joined_after: "1.2x machine_provision_delay"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all

faults:
  - at: "1x node_monitor_grace_period"   # the healer rests so long when it starts
    kind: machines_locked
    target: worker_0
    duration: "430s"
  - after: "1s"
    kind: mark_node
    target: worker_0
    mark: replace
    duration: "5s"
  - after: "25s"   # each time a little longer than the healer would wait after a failure
    kind: mark_node
    target: worker_0
    mark: replace
    duration: "5s"
  - after: "35s"
    kind: mark_node
    target: worker_0
    mark: replace
    duration: "5s"
  - after: "55s"
    kind: mark_node
    target: worker_0
    mark: replace
    duration: "5s"
  - after: "95s"
    kind: mark_node
    target: worker_0
    mark: replace
    duration: "5s"
  - after: "175s"
    kind: mark_node
    target: worker_0
    mark: replace
    duration: "5s"
  - after: "45s"
    kind: destroy_machine
    target: worker_0
  - after: "2s"
    kind: machines_late
    target: worker_0
    duration: "12m"
  - after: "8m"   # the healer has just given up
    kind: destroy_machine
    target: worker_1

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Node]

expect:
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "35m"
