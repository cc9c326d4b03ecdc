# The only API server of a cluster is exchanged for one that listens, but never gets ready. Its checkpoint keeps serving, so that the release can be rolled back.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-standalone-never-ready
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
  version_operator: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: never_ready
  - after: "1s"  # new connections go to the newest server on a port: clients have to reach the checkpoint first
    kind: stop_process
    target: all_nodes
    process: kube_scheduler
    duration: "9s"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

stop_when:
  api_down: "1m"

expect:
  guarantees: [release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
