# One worker's replacements keep failing, and the healer waits longer and longer before it tries again. Another worker that is lost meanwhile has
# nothing to do with that: it is replaced at once.
#
# yaml-language-server: $schema=../schema.json
name: second-loss-beside-failing-one
behaviours: [N7]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 5

controllers:
  node_healer:
    max_unhealthy: "50%"
    never_joined_after: "1.5x machine_provision_delay"

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all

faults:
  - at: "0s"
    kind: no_new_machines
    target: worker_0
    duration: "16m"
  - after: "2s"
    kind: power_off
    target: worker_0
  - after: "475s"   # the healer has waited for five minutes when it is about to wait longest for the other
    kind: power_off
    target: worker_1

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  nodes_replaced: 2
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "40m"
