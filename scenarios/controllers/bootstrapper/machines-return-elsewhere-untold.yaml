# Every machine comes back from a power cut with a different address, and at first the machine provider cannot tell them where the others
# are. They keep asking.
#
# yaml-language-server: $schema=../schema.json
name: machines-return-elsewhere-untold
behaviours: [C14, E15]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1

workload:
  deployments:
    - name: web
      image: echo
      replicas: 2
      service: web
  traffic:
    - kind: api
      clients: 2
      keys: 4
      every: "500ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all
  probe_success: "100%"

faults:
  - at: "2s"
    kind: machines_unreliable
    target: control_plane_0
    duration: "40s"
  - name: cut
    after: "1s"
    kind: power_off
    target: all_nodes
    duration: "10s"
    addresses: changed

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

probes:
  - name: web
    kind: http
    service: web
    interval: "500ms"
    timeout: "1s"
  - name: api
    kind: api_read
    interval: "500ms"
    timeout: "1s"

expect:
  guarantees: [no_acknowledged_write_lost, objects_preserved, members_hold_same_data, etcd_members_listed, nothing_left_behind]

deadline: "400s"
