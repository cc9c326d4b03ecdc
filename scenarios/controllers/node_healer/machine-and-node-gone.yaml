# A worker's machine is terminated, and the cloud's controller deletes its Node before anybody has missed it. The healer replaces it all the
# same.
#
# yaml-language-server: $schema=../schema.json
name: machine-and-node-gone
behaviours: [N1]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 3

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all

faults:
  - name: loss
    at: "2x node_monitor_grace_period"
    kind: destroy_machine
    target: worker_0
  - after: "100ms"
    kind: delete_node
    target: same_as_loss

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Node]

expect:
  recovered_within: "1x node_monitor_grace_period + 1x machine_provision_delay + 2x healer_poll_interval + 20s"
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, nothing_left_behind]

deadline: "4x machine_provision_delay + 3x healer_never_joined_after + 2m"
