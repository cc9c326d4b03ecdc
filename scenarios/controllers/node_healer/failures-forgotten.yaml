# A worker's replacements fail several times until one lasts. When that one is lost hours later, and the first attempts fail again, the healer has
# forgotten the old failures: it tries as often as ever, instead of giving up at once.
#
# yaml-language-server: $schema=../schema.json
name: failures-forgotten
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
    duration: "15m"
  - after: "2s"
    kind: power_off
    target: worker_0
  - when: recovered
    at: "70m"
    kind: no_new_machines
    target: worker_0
    duration: "12m"
  - after: "2s"
    kind: power_off
    target: worker_0

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  nodes_replaced: 2
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "2h30m"
