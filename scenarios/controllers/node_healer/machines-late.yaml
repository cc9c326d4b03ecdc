# A worker is lost while new machines take longer to come up than the healer waits for each. It orders a limited number of them and then
# stops: when machines come up again, the one ordered last joins by itself and stays.
#
# yaml-language-server: $schema=../schema.json
name: machines-late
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
    never_joined_after: "2x machine_provision_delay"

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all

faults:
  - at: "0s"
    kind: machines_late
    target: worker_0
    duration: "33m"
  - after: "2s"
    kind: power_off
    target: worker_0

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  nodes_replaced: 0   # no replacement came while the healer waited for it
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "50m"
