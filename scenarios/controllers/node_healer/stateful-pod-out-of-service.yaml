# A worker with a stateful pod loses power, and nothing replaces it. The pod moves once an administrator taints the Node as out of service.
#
# yaml-language-server: $schema=../schema.json
name: stateful-pod-out-of-service
behaviours: [N10]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

workload:
  deployments:
    - name: store
      image: kv
      replicas: 2
      stateful: true

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all

faults:
  - name: loss
    kind: power_off
    target: worker_with_workload
    duration: "4x node_monitor_grace_period"
  - after: "2x node_monitor_grace_period"
    kind: out_of_service
    target: same_as_loss
    duration: "2x node_monitor_grace_period"

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Node]

expect:
  guarantees: [single_writer, nothing_left_behind]

deadline: "8x node_monitor_grace_period + 1m"
