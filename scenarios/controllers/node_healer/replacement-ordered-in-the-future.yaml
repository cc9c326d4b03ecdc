# A healer whose clock is an hour ahead orders a replacement, which does not come up. The next healer does not wait for that hour before
# it tries again.
#
# yaml-language-server: $schema=../schema.json
name: replacement-ordered-in-the-future
behaviours: [N1]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 3

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "1s"
    kind: machines_late
    target: worker_0
    duration: "18m"
  - after: "1s"
    kind: process_clock_jump
    target: all_control_planes
    process: node_healer
    offset: "1h"
    duration: "1x node_monitor_grace_period + 40s"
  - after: "1s"
    kind: destroy_machine
    target: worker_0
  - when: node_healer:machine_created
    at: "1m"
    kind: kill_process
    target: all_control_planes
    process: node_healer

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [one_remediation_at_a_time, nothing_left_behind]

deadline: "40m"
