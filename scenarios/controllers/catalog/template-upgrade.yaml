# A cluster upgrades to the next version of its template and is rolled back. At each end it runs all of one version: release, flags, health checks and
# services. With --from-template and --template, those two versions take the place of the ones here.
#
# yaml-language-server: $schema=../schema.json
name: template-upgrade
behaviours: [H15, U12, U13]
drivers: [sim, process]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

releases:
  - version: next_patch

controllers:
  version_operator: {}
  catalog:
    from_template: |
      etcd: {image: etcd, command: [etcd, --snapshot-count=5000]}
      kubernetes:
        image: kube-apiserver
        command: [kube-apiserver, --event-ttl=2h]
        health_check: {port: 6443, strategy: none}
      scheduler: {image: kube-scheduler, command: [kube-scheduler, --leader-elect], health_check: {port: 10259}}
      kubelet: {image: kubelet, command: [kubelet, --max-pods=100]}
      dashboard: {image: "example.com/dashboard:1"}
    to_template: |
      etcd: {image: etcd, command: [etcd]}
      kubernetes:
        image: kube-apiserver
        command: [kube-apiserver, --event-ttl=3h]
        health_check: {port: 6443, strategy: recreate}
      controller-manager: {image: kube-controller-manager, command: [kube-controller-manager, --terminated-pod-gc-threshold=1000]}
      kubelet: {image: kubelet, command: [kubelet, --max-pods=90]}
      proxy:
        image: kube-proxy
        command: [kube-proxy, --iptables-min-sync-period=2s]
        health_check: {port: 10256, request_line: GET /healthz HTTP/1.0, healthy_threshold: 4}
        upgrade_strategy: {interval_millis: 6000}
      console: {image: "example.com/console:1"}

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
