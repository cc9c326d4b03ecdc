# The disks of all members of etcd are so slow that none answers. Nobody can tell whether it should have.
name: quorum-slowed
topology: {type: overlapping-planes, etcd: 3, control_plane: 3, workers: 0}
steady_state: {hold: "5s", within: "4m", nodes_ready: all}
faults: [{at: "2s", kind: slow_disk, target: all_control_planes, delay: "4s", duration: "40s"}]
blast_radius: {nodes: 3, roles: [control_plane, etcd, worker], objects: [Pod, Node]}
deadline: "30m"
expect: {guarantees: [nothing_left_behind]}
