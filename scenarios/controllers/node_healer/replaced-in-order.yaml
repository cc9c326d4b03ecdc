# While the replacement of one worker takes long, others are lost in several ways, an old and a new one among them. When machines come up
# again, the most urgent are replaced first: a worker whose owner asked for it, then one without a Node, then the older and the newer of
# those without a machine.
#
# yaml-language-server: $schema=../schema.json
name: replaced-in-order
behaviours: [N12]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 6

controllers:
  node_healer:
    max_unhealthy: "90%"   # five of six, since shares round down

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  etcd_healthy: all

faults:
  - at: "1x node_monitor_grace_period"   # the healer waits this long after it starts
    kind: mark_node
    target: worker_0
    mark: replace
  - after: "1x machine_provision_delay + 2x healer_poll_interval + 10s"
    kind: machines_late
    target: worker_0
    duration: "1x node_monitor_grace_period + 2x node_monitor_period + 3x healer_poll_interval + 12s"
  - kind: destroy_machine
    target: new_worker
  - kind: mark_node
    target: worker_1
    mark: replace
  - after: "1s"
    kind: destroy_machine
    target: worker_2
  - kind: delete_node
    target: worker_3
  - kind: mark_node
    target: worker_4
    mark: replace

blast_radius:
  nodes: 6
  roles: [worker]
  objects: [Node]

expect:
  nodes_replaced: 6
  guarantees: [urgent_replaced_first, one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "2x node_monitor_grace_period + 8x machine_provision_delay + 10x healer_poll_interval + 7m"   # five of them are for the witness of late machines
