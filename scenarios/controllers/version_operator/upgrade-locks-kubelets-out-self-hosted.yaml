# On a control plane that hosts itself, the API server of a release answers older kubelets with errors. Only one of three gets it, and the release
# is taken back.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-locks-kubelets-out-self-hosted
behaviours: [U9, U10, U11]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1
  hosting: self_hosted

releases:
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

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

expect:
  recovered_within: "7m"  # the progress deadline, and five minutes for the way back
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_taken_back, nothing_left_behind]

deadline: "15m"
