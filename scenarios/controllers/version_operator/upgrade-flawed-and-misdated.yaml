# The operator's clock is an hour ahead when it begins with a release that never gets ready. Its successor has the right time, and does not wait for
# that hour to pass before it gives the release up.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-flawed-and-misdated
behaviours: [U9, U10]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 3
  workers: 0

releases:
  - version: next_patch
    flaw: never_ready

controllers:
  version_operator:
    progress_deadline: "40s"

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
  - when: version_operator:component_started:version_operator
    kind: process_clock_jump
    process: version_operator
    target: all_control_planes
    offset: "1h"
    duration: "40s"
  - after: "41s"
    kind: kill_process
    process: version_operator
    target: version_operator_leader

blast_radius:
  nodes: 3
  roles: [worker, control_plane, etcd]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_taken_back, nothing_left_behind]

deadline: "8m"
