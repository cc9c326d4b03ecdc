# The Event by which the healer says that its fuse holds it back fails once. It says so all the same, and the owner, who acts on that word alone,
# brings the workers back. Later the leader's renewals of its Lease time out: it steps down, and only the next leader replaces a lost worker.
#
# yaml-language-server: $schema=../schema.json
name: healer-event-and-lease-unwritten
behaviours: [N2, O1, O2]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 3

controllers:
  node_healer: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all

faults:
  - at: "2s"
    kind: disturb_calls
    target: all_control_planes
    process: node_healer
    how: failing
    calls: "create events"
    times: 1
    duration: "2x node_monitor_grace_period"
  - name: deleted
    after: "100ms"
    kind: delete_node
    target: 2_workers
  - when: node_healer:remediation_restricted
    kind: kill_process   # a kubelet that starts creates its Node again
    target: same_as_deleted
    process: kubelet
  - when: recovered
    at: "1x node_monitor_grace_period"
    kind: disturb_calls
    target: node_healer_leader
    process: node_healer
    how: timed_out
    calls: "update leases"
    duration: "2x node_monitor_grace_period + 2x machine_provision_delay"
  - after: "2x leader_lease_duration"
    kind: destroy_machine
    target: worker_0

blast_radius:
  nodes: 6
  roles: [worker, control_plane, etcd]
  objects: [Node]

expect:
  nodes_replaced: 1
  guarantees: [one_leader_acts, fuse_respected, nothing_left_behind]

deadline: "14x node_monitor_grace_period + 2x machine_provision_delay + 2m"
