# An upgrade is cancelled, and the way back stands still for longer than the operator waits for progress. Once everything is back, the status no longer
# asks for a person.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-taken-back-slowly
behaviours: [U10, U11]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 0

controllers:
  version_operator:
    progress_deadline: "30s"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:component_started:kube_apiserver
    at: "0.5x healer_poll_interval"
    kind: machines_locked
    target: any_node
    duration: "45s"
  - kind: upgrade_cluster
    target: all_nodes
    cancel: true

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_taken_back, nothing_left_behind]

deadline: "10m"
