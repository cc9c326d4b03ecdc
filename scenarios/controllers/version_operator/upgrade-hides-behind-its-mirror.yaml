# A node loses power just as its API server is exchanged for one that answers older kubelets with errors. When it is back, its own kubelet is locked out, and
# the mirror pod still names the old release. The operator asks the server itself, and takes it back. Then a sound release goes through.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-hides-behind-its-mirror
behaviours: [U9, U10, U11]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 3
  workers: 0

releases:
  - version: next_patch
  - version: next_minor
    flaw: breaks_older_kubelets

controllers:
  version_operator:
    progress_deadline: "2m"

steady_state:
  hold: "3x healer_poll_interval"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: breaks_older_kubelets
  - when: version_operator:component_started:kube_apiserver
    kind: power_off
    target: control_plane_0
    duration: "2x node_monitor_grace_period"  # with this, its kubelet happens to connect to the new server first
  - when: recovered
    kind: upgrade_cluster
    target: all_nodes
    to: next

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "15m"
