# The health checker hangs during the first batch of an upgrade, so its status goes on saying that the old instances are healthy. The next batch waits
# until it is back.
#
# yaml-language-server: $schema=../schema.json
name: template-stale-status
behaviours: [H15]
drivers: [sim, process]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0

controllers:
  health_checker: {}
  version_operator: {}
  catalog:
    from_template: |
      scheduler: {image: kube-scheduler, command: [kube-scheduler], scale: 3, health_check: {port: 10259}}
    to_template: |
      scheduler: {image: kube-scheduler, command: [kube-scheduler, --leader-elect], scale: 3, health_check: {port: 10259}}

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
  - when: catalog:batch_started
    kind: stop_process
    target: all_control_planes
    process: health_checker
    duration: "1x node_monitor_grace_period + 20s"

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_taken_whole, template_batches_gated, nothing_left_behind]

deadline: "1h"
