# An API server that never gets ready is taken back while some of the checkpointer's calls fail, so that it starts the copy of that server, too.
# This copy does not stay, since it would keep the sound server on the same port from being Ready.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-standalone-never-ready-in-doubt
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
  - at: "1s"
    kind: disturb_calls
    target: all_control_planes
    process: checkpointer
    how: failing
    each_once: true
    spare_leases: true
    duration: "15m"
    until_recovered: true
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: never_ready

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
