# The cluster recovers from destroy_machine on one_worker.
name: good-only-faults-input
topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 5
  zones: 0
  hosting: static_pods
  encrypted_secrets: false
  etcd_in_pods: false
controllers:
  node_healer:
    enabled: true
    paused: false
    max_unhealthy: "40%"
workload:
  deployments:
    - name: web
      image: echo
      replicas: 5
      service: web
      slow_to_end: false
      renewed_after_snapshot: false
      stateful: false
  traffic:
    - kind: api
      keys: 8
      watchers: 1
      clients: 4
      every: "0.1x node_monitor_grace_period"
steady_state:
  hold: "5s"
  within: "5m5s"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all
  probe_success: "100%"
faults:
  - kind: destroy_machine
    target: one_worker
blast_radius:
  nodes: 1
  roles: [worker]
probes:
  - name: api
    kind: api_read
    interval: "500ms"
    timeout: "1s"
  - name: web
    kind: http
    service: web
    path: "/"
    from: outside
    interval: "500ms"
    timeout: "1s"
expect:
  nodes_replaced: 1
  guarantees: [no_acknowledged_write_lost, linearizable, nothing_left_behind]
deadline: "2x toleration + 1x healer_unhealthy_after + 30s"
