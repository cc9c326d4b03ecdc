# While the healer is busy with one worker, the owner marks another to be left alone and deletes its Node. That one is not replaced. Later it
# joins again without the mark, and when its Node is deleted once more, it is replaced like any other.
#
# yaml-language-server: $schema=../schema.json
name: worker-retired-beside-a-replacement
behaviours: [N1, N11]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all

faults:
  - at: "1x node_monitor_grace_period"   # the healer rests so long when it starts
    kind: machines_late
    target: worker_1
    duration: "2x node_monitor_grace_period"
  - after: "100ms"
    kind: delete_node
    target: worker_1
  - when: node_healer:machine_created
    kind: mark_node
    target: worker_0
    mark: leave_alone
  - after: "1x healer_poll_interval"
    kind: delete_node
    target: worker_0
  - when: node_healer:remediation_finished
    at: "2x node_monitor_grace_period + 1x machine_provision_delay"
    kind: kill_process   # a kubelet that starts creates its Node again
    process: kubelet
    target: worker_0
  - when: recovered
    at: "2x healer_poll_interval"
    kind: delete_node
    target: worker_0

blast_radius:
  nodes: 3
  roles: [worker]
  objects: [Node]

expect:
  nodes_replaced: 2
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "10x node_monitor_grace_period + 4x machine_provision_delay + 3m"
