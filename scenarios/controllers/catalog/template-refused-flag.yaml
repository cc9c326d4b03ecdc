# The next version gives the only API server a flag that its release no longer has. The upgrade is called off before anything changes, and the status
# names the flag.
#
# yaml-language-server: $schema=../schema.json
name: template-refused-flag
behaviours: [H15, U10]
drivers: [sim, process]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 0

controllers:
  version_operator: {}
  catalog:
    from_template: |
      kubernetes: {image: kube-apiserver, command: [kube-apiserver]}
    to_template: |
      kubernetes: {image: kube-apiserver, command: [kube-apiserver, --insecure-port=8080]}
    fails_with: kubernetes.command.--insecure-port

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
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_taken_whole, template_batches_gated, nothing_left_behind]

deadline: "1h"
