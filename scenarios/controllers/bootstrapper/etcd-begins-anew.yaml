# The owner restarts the cluster's own etcd from a snapshot, with the API servers stopped meanwhile: neither an object nor a write is lost.
#
# yaml-language-server: $schema=../schema.json
name: etcd-begins-anew
behaviours: [R2]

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

faults:
  - at: "2s"
    kind: change_etcd_release
    target: all_etcd
    release: first
    from_snapshot: true

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

expect:
  guarantees: [no_acknowledged_write_lost, members_hold_same_data, objects_preserved, nothing_left_behind]

deadline: "4x node_monitor_grace_period + 3m"
