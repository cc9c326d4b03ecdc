# The next version has a release whose API server never becomes ready. The version operator turns back, and the API server gets its old flags and the
# strategy of its health check again.
#
# yaml-language-server: $schema=../schema.json
name: template-bad-release
behaviours: [H15, U10]
drivers: [sim, process]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0

releases:
  - version: next_patch
    flaw: never_ready

controllers:
  version_operator: {}
  catalog:
    from_template: |
      kubernetes: {image: kube-apiserver, command: [kube-apiserver, --event-ttl=2h], scale: 3, health_check: {port: 6443}}
    to_template: |
      kubernetes: {image: kube-apiserver, command: [kube-apiserver, --min-request-timeout=900], scale: 3, health_check: {port: 6443}}
    fails_with: kube-apiserver

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: change_template
    target: control_plane_0
    template: next

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_taken_whole, template_batches_gated, nothing_left_behind]

deadline: "1h"
