# An administrator drains a node and leaves it cordoned.
name: cordon-held
topology: {type: overlapping-planes, etcd: 1, control_plane: 1, workers: 2}
steady_state: {hold: "5s", within: "4m", nodes_ready: all, pods_ready: all}
workload: {deployments: [{name: web, image: echo, replicas: 4, available_min: 3, service: web}]}
faults: [{at: "2s", kind: drain_node, target: worker_0}]
blast_radius: {nodes: 3, roles: [control_plane, etcd, worker], objects: [Pod, Node]}
deadline: "30m"
expect: {guarantees: [nothing_left_behind]}
