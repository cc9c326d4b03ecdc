# The checkpointers hang while etcd is to move into pods, and then the power fails. No new member got a vote while nobody could say that it
# has a checkpoint, so the first member still has its quorum.
#
# yaml-language-server: $schema=../schema.json
name: etcd-moves-without-checkpointers
behaviours: [B6, B8]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0
  hosting: self_hosted
  etcd_in_pods: true

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - during: pivot
    kind: stop_process
    process: checkpointer
    target: all_control_planes
    duration: "40s"
  - during: pivot
    at: "30s"
    kind: power_off
    target: all_control_planes
    duration: "15s"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd]

expect:
  guarantees: [etcd_handed_over, checkpoints_settled, nothing_left_behind]

deadline: "400s"
