# The worker whose kubelet is being exchanged loses power, for longer than the operator waits for progress. That is not the release's fault: the
# upgrade goes on when the worker is back.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-worker-off-in-work
behaviours: [U1]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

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
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:node_upgraded   # the control plane's; the first worker is next
    at: "4s"
    kind: power_off
    target: worker_0
    duration: "5m"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
