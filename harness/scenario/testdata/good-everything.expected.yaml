# What is believed.
name: good-everything
behaviours: [N1, N2]
drivers: [sim, process]
profile: fast
topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 2
  zones: 0
  hosting: static_pods
  encrypted_secrets: false
  etcd_in_pods: false
controllers:
  node_healer:
    enabled: true
    paused: false
    unhealthy_after: "1x healer_unhealthy_after"
    never_joined_after: "10m"
    max_unhealthy: 1
workload:
  deployments:
    - name: store
      image: kv
      replicas: 1
      slow_to_end: false
      renewed_after_snapshot: false
      stateful: false
    - name: web
      image: echo
      replicas: 4
      service: web
      slow_to_end: false
      renewed_after_snapshot: false
      stateful: false
  traffic:
    - kind: http
      service: web
      from: outside
      clients: 8
      every: "100ms"
    - kind: api
      keys: 3
      watchers: 0
      clients: 2
      every: "1x etcd_heartbeat_interval"
steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: 5
  pods_ready: all
  etcd_healthy: 3
  api_servers_ready: all
  probe_success: "199/200"
faults:
  - name: first
    at: "1s"
    kind: kill_process
    target: worker_with_workload
    process: workload
    signal: SIGTERM
    duration: "10s"
  - after: "1s"
    kind: stop_process
    target: worker_0
    process: kubelet
    duration: "5s"
  - after: "1s"
    kind: delete_node
    target: same_as_first
  - kind: reinstall_machine
    target: same_as_first
    raise_revision: true
  - kind: destroy_machine
    target: same_as_first
blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Node, Pod]
probes:
  - name: web
    kind: http
    service: web
    path: "/healthz?full=1"
    from: outside
    interval: "100ms"
    timeout: "1s"
  - name: api-read
    kind: api_read
    interval: "100ms"
    timeout: "1s"
  - name: api-write
    kind: api_write
    interval: "100ms"
    timeout: "1s"
expect:
  detected_within: "1x node_monitor_grace_period"
  decided_within: "2x node_monitor_grace_period"
  acted_within: "2x node_monitor_grace_period + 1s"
  converged_within: "1x floor"
  redundancy_within: "1.25x floor + 1m30s"
  recovered_within: "1.5x floor + 1m30s"
  downtime_max:
    api-read: "0s"
    web: "2s"
  nodes_replaced: 1
  guarantees: [no_acknowledged_write_lost, watches_complete]
deadline: "2x floor + 5m"
