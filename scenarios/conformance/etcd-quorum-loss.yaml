# Most members of the cluster's own etcd are down for a while, with their data intact. The API serves nobody meanwhile, but Services do,
# for users outside and in pods alike. When the members are back, so is the API, and no acknowledged write is lost.
#
# yaml-language-server: $schema=../schema.json
name: etcd-quorum-loss
behaviours: [E7]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 2

workload:
  deployments:
    - name: web
      image: echo
      replicas: 4
      service: web
  traffic:
    - kind: api
      keys: 8
      clients: 4
      every: "0.1x node_monitor_grace_period"

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all
  probe_success: "100%"

faults:
  - at: "2s"
    kind: kill_process
    target: etcd_majority
    process: etcd
    duration: "1x node_monitor_grace_period"

blast_radius:
  nodes: 2
  roles: [etcd]

probes:
  - name: web
    kind: http
    service: web
    interval: "250ms"
    timeout: "1s"
  - name: web-from-pod
    kind: http
    service: web
    from: pod
    interval: "250ms"
    timeout: "1s"
  - name: api-write
    kind: api_write
    interval: "1s"
    timeout: "2s"

expect:
  recovered_within: "3x floor + 30s"
  downtime_max:
    web: "2s"
    web-from-pod: "2s"
  guarantees: [no_acknowledged_write_lost, linearizable, nothing_left_behind]

deadline: "5x floor + 2m"
