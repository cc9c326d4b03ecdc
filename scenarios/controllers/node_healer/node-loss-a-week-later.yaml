# A worker is lost and replaced. A week later its replacement is lost, and the healer, which has led all that time, is as quick as on the first day.
#
# yaml-language-server: $schema=../schema.json
name: node-loss-a-week-later
behaviours: [N1, N7]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 3

controllers:
  node_healer:
    max_unhealthy: "40%"

workload:
  deployments:
    - name: web
      image: echo
      replicas: 3
      service: web
  traffic:
    - kind: api
      clients: 1
      keys: 4
      watchers: 1
      every: "0.2x node_monitor_grace_period"

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: destroy_machine
    target: worker_0
  - when: recovered
    kind: skip_time
    target: all_nodes
    by: "168h"
  - when: recovered
    kind: destroy_machine
    target: worker_0

blast_radius:
  nodes: 1
  roles: [worker]

probes:
  - name: api
    kind: api_read
    interval: "1s"
    timeout: "1s"

expect:
  recovered_within: "1.25x floor + 30s"
  downtime_max:
    api: "1s"
  nodes_replaced: 2
  guarantees: [no_acknowledged_write_lost, watches_complete, one_remediation_at_a_time, controllers_up, nothing_left_behind]

deadline: "2x floor + 2m"
