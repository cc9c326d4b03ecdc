# Two versions have the same release. All six components gain, change or lose a flag, and the scheduler changes its scale. etcd goes one member at a
# time, although the template allows two. The rollback restores all of it.
#
# yaml-language-server: $schema=../schema.json
name: template-flags
behaviours: [H15, U12]
drivers: [sim, process]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1

controllers:
  version_operator: {}
  catalog:
    from_template: |
      etcd:
        image: etcd
        command: [etcd, --snapshot-count=5000]
        scale: 3
        health_check: {port: 2379, strategy: recreateOnQuorum, recreate_on_quorum_strategy_config: {quorum: 2}}
      kubernetes: {image: kube-apiserver, command: [kube-apiserver, --event-ttl=2h], scale: 3, health_check: {port: 6443}}
      controller-manager: {image: kube-controller-manager, command: [kube-controller-manager], scale: 3}
      scheduler: {image: kube-scheduler, command: [kube-scheduler, --leader-elect], scale: 3, health_check: {port: 10259}}
      kubelet:
        image: kubelet
        command: [kubelet, --healthz-bind-address=0.0.0.0, --max-pods=100]
        health_check: {port: 10248, request_line: GET /healthz HTTP/1.0}
      proxy: {image: kube-proxy, command: [kube-proxy]}
    to_template: |
      etcd:
        image: etcd
        command: [etcd]
        scale: 3
        health_check: {port: 2379, strategy: recreateOnQuorum, recreate_on_quorum_strategy_config: {quorum: 2}}
        upgrade_strategy: {batch_size: 2}
      kubernetes: {image: kube-apiserver, command: [kube-apiserver, --event-ttl=3h], scale: 3, health_check: {port: 6443}}
      controller-manager: {image: kube-controller-manager, command: [kube-controller-manager, --terminated-pod-gc-threshold=1000], scale: 3}
      scheduler: {image: kube-scheduler, command: [kube-scheduler], scale: 2, health_check: {port: 10259}}
      kubelet:
        image: kubelet
        command: [kubelet, --healthz-bind-address=0.0.0.0]
        health_check: {port: 10248, request_line: GET /healthz HTTP/1.0}
        upgrade_strategy: {batch_size: 2}
      proxy: {image: kube-proxy, command: [kube-proxy, --iptables-min-sync-period=2s]}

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
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [template_taken_whole, template_batches_gated, nothing_left_behind]

deadline: "1h"
