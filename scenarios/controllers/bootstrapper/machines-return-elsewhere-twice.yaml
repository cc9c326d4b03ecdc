# All machines come back from a power cut with new addresses, and from the next with others again. The members of etcd, which know each other by
# their second addresses by then, still find each other.
#
# yaml-language-server: $schema=../schema.json
name: machines-return-elsewhere-twice
behaviours: [C14, E15]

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
  - name: cut
    at: "2s"
    kind: power_off
    target: all_nodes
    duration: "30s"
    addresses: changed
  - when: recovered
    at: "10s"
    kind: power_off
    target: all_nodes
    addresses: changed
    duration: "30s"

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
