# The distribution's own upgrade completes, although a worker loses its power in the middle.
topology: {etcd: 1, control_plane: 1, workers: 2}
workload: {traffic: [{kind: api, clients: 2, keys: 4, every: "500ms"}]}
steady_state: {hold: "5s", within: "4m", nodes_ready: all, etcd_healthy: all, api_servers_ready: all}
faults:
  - {kind: owner_upgrade, target: all_nodes, background: true}
  - {kind: power_off, target: one_worker, duration: "1m"}
blast_radius: {nodes: 3, roles: [control_plane, etcd, worker]}
expect: {guarantees: [releases_in_order, no_acknowledged_write_lost, nothing_left_behind]}
deadline: "30m"
