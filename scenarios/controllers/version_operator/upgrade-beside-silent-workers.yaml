# Two workers fall silent before their turn, for longer than the operator waits for progress: one is cut off, and the kubelet of the other hangs. The
# other nodes go first, the release is not blamed, and the new kubelet mends the node whose pods could not be moved away.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-beside-silent-workers
behaviours: [U1, U9]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

controllers:
  version_operator:
    progress_deadline: "30s"

workload:
  deployments:
    - name: web
      image: echo
      replicas: 3

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:upgrade_started
    kind: upgrade_cluster
    target: all_nodes
    paused: true
  - kind: partition
    target: worker_0
    duration: "1.3x node_monitor_grace_period + 90s"
  - kind: stop_process
    target: worker_1
    process: kubelet
    duration: "10m"
    until_recovered: true
  - after: "1.3x node_monitor_grace_period"
    kind: upgrade_cluster
    target: all_nodes
    paused: false

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

expect:
  recovered_within: "8m"
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, nothing_left_behind]

deadline: "15m"
