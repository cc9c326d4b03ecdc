# A release's migration fails, and no component changes. An administrator fixes the cause and tries again. The migration succeeds although the
# operator is killed, and does not run again when that upgrade is withdrawn and requested once more.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-migrates-once
behaviours: [U17]
drivers: [sim, process]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1

releases:
  - version: next_minor
    migration:
      backoffLimit: 0
      template:
        spec:
          containers:
            - {name: migrate, image: "skidpad/workload:1", args: ["$(FLAG)"], envFrom: [{configMapRef: {name: migration-input}}]}

install:
  - object: {apiVersion: v1, kind: ConfigMap, metadata: {name: migration-input}, data: {FLAG: --unknown}}
    namespace: kube-system

controllers:
  version_operator: {proving_time: "0s"}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - {at: "2s", kind: upgrade_cluster, target: all_nodes, to: next}
  - when: version_operator:rollback_completed
    at: "5s"
    kind: patch
    object: {kind: ConfigMap, namespace: kube-system, name: migration-input}
    patch: {data: {FLAG: --help}}
  - {after: "2x node_monitor_grace_period + 2s", kind: upgrade_cluster, target: all_nodes, force: true}
  - {when: {kind: Job, namespace: kube-system, condition: Complete}, kind: kill_process, target: version_operator_leader, process: version_operator}
  - {when: "version_operator:component_started", kind: upgrade_cluster, target: all_nodes, to: previous, force: false}
  - {when: {kind: ClusterVersion, condition: Progressing=False}, at: "2s", kind: upgrade_cluster, target: all_nodes, to: next}

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]
  objects: [ConfigMap]

expect:
  guarantees: [migrated_once, upgrades_whole]
  objects:
    - {kind: ClusterVersion, cel: "self.status.version == self.spec.desired"}

deadline: "10m"
