# A disruption budget blocks the drain of a surplus worker, and its kubelet falls silent for a while. The machine is not deleted under its pod.
#
# yaml-language-server: $schema=../schema.json
name: drain-outlasts-silent-kubelet
behaviours: [P3]
drivers: [sim, process]

topology: {type: overlapping-planes, etcd: 1, control_plane: 1, workers: 2}

install:
  - object:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: web}
      spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}

controllers:
  plane_mover: {}

workload:
  deployments:
    - {name: web, image: echo, replicas: 2}

steady_state: {hold: "5s", within: "3m", nodes_ready: all, pods_ready: all}

faults:
  - {at: "2s", kind: move_planes, target: control_plane_0, to: overlapping-planes, etcd: 1, control_plane: 1, workers: 1}
  - {when: "plane_mover:removing_machine", kind: stop_process, target: worker_1, process: kubelet, duration: "1.5x node_monitor_grace_period"}
  - {at: "3x node_monitor_grace_period + 10s", kind: move_planes, target: control_plane_0, to: overlapping-planes, etcd: 1, control_plane: 1, workers: 2}

blast_radius: {nodes: 3, roles: [control-plane, etcd, worker], objects: [ClusterTopology]}

expect:
  objects:
    - {kind: Node, name: worker-2, count: 1}
  guarantees: [planes_moved_safely, topology_reached, nothing_left_behind]

deadline: "10m"
