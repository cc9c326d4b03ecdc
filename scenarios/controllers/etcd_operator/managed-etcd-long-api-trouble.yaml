# A member's pod fails while all of the operator's calls to the API fail, and they go on failing for long. Its wait between two tries has a
# limit, so the member is back soon after the calls go through again.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-long-api-trouble
behaviours: [E7, O4]
drivers: [sim]
profile: sparse

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  etcd_operator:
    size: 3

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: disturb_calls
    target: all_control_planes
    process: etcd_operator
    how: failing
    spare_leases: true
    duration: "90x healer_poll_interval"
  - after: "100ms"
    kind: fail_pods
    target: managed_etcd_follower
    process: etcd

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]
  objects: [Pod]

expect:
  recovered_within: "120x healer_poll_interval"
  guarantees: [never_below_quorum, nothing_left_behind]

deadline: "120x healer_poll_interval + 140s"
