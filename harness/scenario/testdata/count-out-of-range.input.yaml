# What is believed.
name: count-out-of-range
behaviours: [N1]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 2001

steady_state:
  hold: "5s"
  within: "1m"
  nodes_ready: all

faults:
  - kind: power_off
    target: one_worker

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  redundancy_within: "30s"

deadline: "1m"
