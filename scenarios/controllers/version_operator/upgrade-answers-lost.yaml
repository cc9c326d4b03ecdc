# An upgrade is asked for while the machine provider fails. While its owner pauses it, a worker falls silent and the provider fails again.
# Then the answers to many writes of the version operator are lost. Every node gets its new kubelet, and none stays cordoned.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-answers-lost
behaviours: [U1, U3]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2
  hosting: self_hosted

releases:
  - version: next_minor

controllers:
  version_operator: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: machines_unreliable
    target: any_node
    chance: "100%"
    duration: "1x node_monitor_grace_period"
  - after: "1s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
    proving_time: "0s"
  - when: version_operator:component_started:kube_scheduler
    kind: upgrade_cluster
    target: all_nodes
    paused: true
  - when: version_operator:upgrade_paused
    kind: machines_unreliable
    target: any_node
    chance: "100%"
    duration: "2x node_monitor_grace_period"
  - after: "100ms"
    kind: stop_process
    target: worker_0
    process: kubelet
    duration: "1.5x node_monitor_grace_period"
  - after: "2.5x node_monitor_grace_period"
    kind: upgrade_cluster
    target: all_nodes
    paused: false
  - after: "10ms"
    kind: disturb_calls
    target: all_control_planes
    process: version_operator
    how: answer_lost
    chance: "60%"
    spare_leases: true
    duration: "4x node_monitor_grace_period"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, nothing_left_behind]

deadline: "30m"
