# While the workers are drained the scheduler hangs, so an evicted pod gets no successor, and the disruption budget holds the next one for longer
# than the operator waits for progress. That is not the release's fault: the upgrade waits, keeps the budget, and completes.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-waits-for-budget
behaviours: [U1, U9]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  version_operator:
    progress_deadline: "1m"

workload:
  deployments:
    - name: web
      image: echo
      replicas: 4
      available_min: 3
      service: web

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
  - when: version_operator:component_started:kubelet
    kind: stop_process
    target: control_plane_0
    process: kube_scheduler
    duration: "2m30s"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [releases_in_order, release_status_truthful, upgrades_whole, upgrade_completes, disruption_budget_kept, nothing_left_behind]

deadline: "30m"
