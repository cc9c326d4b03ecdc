# A release changes one managed object, adds one, and lacks a third. An upgrade that is cancelled at its last step deletes only what it has added.
# The next one succeeds and prunes. Objects without the label stay as they are, even if the release lists them.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-prunes
behaviours: [U16]
drivers: [sim, process]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

releases:
  - version: next_minor
    objects:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: changed}, data: {edition: new}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: opted-out}, data: {edition: new}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: added}
        spec:
          selector: {matchLabels: {app: added}}
          template:
            metadata: {labels: {app: added}}
            spec:
              containers:
                - {name: app, image: "skidpad/workload:1", args: [--start-delay=5s], readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}}

install:
  - objects:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: changed, labels: {skidpad.dev/managed: release}}, data: {edition: old}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: dropped, labels: {skidpad.dev/managed: release}}, data: {edition: old}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: opted-out}, data: {edition: mine}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: bystander}, data: {edition: mine}}
    namespace: kube-system
    steady: false

controllers:
  version_operator: {proving_time: "0s"}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - {at: "2s", kind: upgrade_cluster, target: all_nodes, to: next}
  - {when: "version_operator:objects_applied", kind: upgrade_cluster, target: all_nodes, to: previous}
  - {when: "version_operator:rollback_completed", at: "5s", kind: upgrade_cluster, target: all_nodes, to: next}

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [pruned_after_success, upgrades_whole]
  objects:
    - {kind: Deployment, namespace: kube-system, name: added}
    - {kind: ConfigMap, namespace: kube-system, name: dropped, count: 0}

deadline: "30m"
