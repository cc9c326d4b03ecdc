# A worker is lost while every other call to the machine provider fails, some of them after they took effect, and while one in five of the healer's
# calls to the API ends with an error. It is replaced once, and no machine is left over.
#
# yaml-language-server: $schema=../schema.json
name: healer-bad-day
behaviours: [N1, N7]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all

faults:
  - name: provider_fails
    kind: machines_unreliable
    target: worker_0
    chance: "50%"
    duration: "20x node_monitor_grace_period"
  - kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: failing
    chance: "20%"
    spare_leases: true
    duration: "20x node_monitor_grace_period"
  - at: "2s"
    kind: destroy_machine
    target: worker_0

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, nothing_left_behind]

deadline: "40x node_monitor_grace_period + 2m"
