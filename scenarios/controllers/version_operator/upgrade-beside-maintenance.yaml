# A cluster is upgraded while its owner has cordoned one worker, and another is off for longer than the operator waits for progress. Neither is the
# release's fault: the upgrade goes on when that worker is back, and the cordon stays.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-beside-maintenance
behaviours: [U1, N8]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  version_operator:
    progress_deadline: "2m"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "1s"
    kind: drain_node
    target: worker_0
    duration: "10m"
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: "version_operator:component_started"
    kind: power_off
    target: worker_3
    duration: "8m"

blast_radius:
  nodes: 5
  roles: [control_plane, etcd, worker]
  objects: [Pod]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
