# While a lost worker is replaced, the node healer is frozen at each of its different writes until it has lost the lead. Whoever leads next, or
# again, goes by what is written down and not by what it remembers.
#
# yaml-language-server: $schema=../schema.json
name: healer-frozen-at-each-write
behaviours: [O1, N7]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 2
  workers: 3

controllers:
  node_healer: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 6
      available_min: 5
      service: web

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all

faults:
  - kind: stop_at_each_write
    target: all_control_planes
    process: node_healer
    write_is: lost
    duration: "200x healer_poll_interval"
    until_recovered: true
  - kind: no_new_machines
    target: control_plane_0
    duration: "4x node_monitor_grace_period"
  - after: "1s"
    kind: destroy_machine
    target: worker_0

blast_radius:
  nodes: 5
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [one_remediation_at_a_time, nothing_left_behind]

deadline: "1h"
