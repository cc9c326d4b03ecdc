# The control plane and etcd are restored from a snapshot that is older than some of the running pods: workers end the pods that the API
# does not know, and run those it does.
#
# yaml-language-server: $schema=../schema.json
name: later-pods-end-after-restore
behaviours: [R2, R6]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2
  hosting: self_hosted

workload:
  deployments:
    - name: web
      image: echo
      replicas: 4
      service: web
      renewed_after_snapshot: true

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - name: loss
    at: "2s"
    kind: reinstall_machine
    target: all_control_planes
    snapshot_before: "1m"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

expect:
  guarantees: [no_unknown_pod_runs, nothing_left_behind]

deadline: "1200s"
