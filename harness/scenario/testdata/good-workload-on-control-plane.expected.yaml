# What is believed.
name: good-workload-on-control-plane
behaviours: [N1]
topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0
  zones: 0
  hosting: static_pods
  encrypted_secrets: false
  etcd_in_pods: false
workload:
  deployments:
    - name: web
      image: echo
      replicas: 4
      service: web
      slow_to_end: false
      renewed_after_snapshot: false
      stateful: false
steady_state:
  hold: "5s"
  within: "1m"
  nodes_ready: all
faults:
  - kind: power_off
    target: worker_2
    addresses: kept
blast_radius:
  nodes: 1
  roles: [worker]
expect:
  redundancy_within: "30s"
deadline: "1m"
