# Somebody deletes a Node while the node healer cannot delete its machine.
name: deleted-by-fault
topology: {type: overlapping-planes, etcd: 1, control_plane: 1, workers: 3}
steady_state: {hold: "5s", within: "4m", nodes_ready: all, pods_ready: all}
workload: {deployments: [{name: web, image: echo, replicas: 4, available_min: 3, service: web}]}
controllers: {node_healer: {}}
faults: [{at: "2s", kind: power_off, target: worker_0}, {after: "100ms", kind: machines_locked, target: worker_0, duration: "8m"}, {after: "7m", kind: delete_node, target: worker_0}]
blast_radius: {nodes: 3, roles: [control_plane, etcd, worker], objects: [Pod, Node]}
deadline: "30m"
expect: {guarantees: [nothing_left_behind]}
