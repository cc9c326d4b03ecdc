# The next version grows etcd and the control plane, and separates their planes. The plane mover takes the cluster there, and back again.
#
# yaml-language-server: $schema=../schema.json
name: template-planes
behaviours: [P3, U13]
drivers: [sim, process]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

controllers:
  version_operator: {}
  catalog:
    from_template: |
      etcd: {image: etcd, command: [etcd], health_check: {port: 2379, strategy: none}}
      kubernetes: {image: kube-apiserver, command: [kube-apiserver], health_check: {port: 6443}}
      scheduler: {image: kube-scheduler, command: [kube-scheduler]}
    to_template: |
      etcd:
        image: etcd
        command: [etcd]
        scale: 3
        labels: {"io.rancher.scheduler.affinity:host_label": etcd=true}
        health_check: {port: 2379, strategy: recreateOnQuorum, recreate_on_quorum_strategy_config: {quorum: 2}}
      kubernetes:
        image: kube-apiserver
        command: [kube-apiserver, --event-ttl=3h]
        scale: 2
        labels: {"io.rancher.scheduler.affinity:host_label": orchestration=true}
        health_check: {port: 6443}
      scheduler: {image: kube-scheduler, command: [kube-scheduler]}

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
  - when: recovered
    kind: change_template
    target: control_plane_0
    action: rollback

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_taken_whole, template_batches_gated, nothing_left_behind]

deadline: "1h"
