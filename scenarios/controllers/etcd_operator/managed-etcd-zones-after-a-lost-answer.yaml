# The kubelet of an etcd member's host hangs, and the member ends. It is removed, but the answer to that is lost. Its zone counts as empty all the same,
# and gets the new member.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-zones-after-a-lost-answer
behaviours: [E3, E6]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 6
  zones: 3

controllers:
  etcd_operator:
    size: 3

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - name: hang
    at: "2s"
    kind: stop_process
    process: kubelet
    target: worker_4
    duration: "16x healer_poll_interval"
  - kind: kill_process
    process: etcd
    target: same_as_hang

mishaps:
  - process: etcd_operator
    call: "POST /v3/cluster/member/remove"
    how: answer_lost

blast_radius:
  nodes: 2
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "15m"
