# Heartbeats take too long to reach the only API server.
name: kubelets-heard-late
topology: {type: overlapping-planes, etcd: 1, control_plane: 1, workers: 1}
steady_state: {hold: "5s", within: "4m", nodes_ready: all}
faults: [{at: "2s", kind: packet_delay, target: one_control_plane, delay: "6s", duration: "100s"}]
blast_radius: {nodes: 2, roles: [control_plane, etcd, worker], objects: [Pod, Node]}
deadline: "30m"
expect: {guarantees: [nothing_left_behind]}
