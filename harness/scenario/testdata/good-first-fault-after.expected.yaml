# What is believed.
name: first-fault-after
behaviours: [N1]
topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 2
  zones: 0
  hosting: static_pods
  encrypted_secrets: false
  etcd_in_pods: false
steady_state:
  hold: "5s"
  within: "1m"
  nodes_ready: all
faults:
  - after: "1s"
    kind: power_off
    target: one_worker
    addresses: kept
blast_radius:
  nodes: 1
  roles: [worker]
expect:
  redundancy_within: "30s"
deadline: "1m"
