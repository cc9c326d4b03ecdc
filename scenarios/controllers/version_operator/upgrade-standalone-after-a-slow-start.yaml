# The only API server is not ready yet when its checkpoint is made, and serves well afterwards. When it is exchanged for one that never gets ready, that
# checkpoint keeps serving, and the release is rolled back.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-standalone-after-a-slow-start
behaviours: [U9, U10]
drivers: [sim]

topology:
  type: standalone
  etcd: 1
  control_plane: 1
  workers: 0
  hosting: self_hosted

releases:
  - version: next_patch
    flaw: never_ready

controllers:
  version_operator:
    progress_deadline: "3m"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "1m"
    kind: upgrade_cluster
    target: all_nodes
    to: never_ready
  - after: "1s"  # new connections go to the newest server on a port: clients have to reach the checkpoint first
    kind: stop_process
    target: all_nodes
    process: kube_scheduler
    duration: "9s"

mishaps:
  - process: checkpointer
    call: "GET /readyz"
    how: failing
    duration: "30s"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

stop_when:
  api_down: "1m"

expect:
  guarantees: [release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
