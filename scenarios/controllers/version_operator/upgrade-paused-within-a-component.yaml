# An upgrade is paused at the first of two API servers. The second follows, the status says that the upgrade rests, and nothing else starts
# until it is resumed where it stopped.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-paused-within-a-component
behaviours: [U7]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 2
  workers: 1

controllers:
  version_operator: {proving_time: "0s"}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - {at: "2s", kind: upgrade_cluster, target: all_nodes, to: next}
  - when: {kind: ClusterVersion, cel: "self.status.components.exists(c, c.name == 'kube-apiserver' && c.state == 'Running')"}
    kind: upgrade_cluster
    target: all_nodes
    paused: true
  - {when: "version_operator:upgrade_paused", at: "20s + 2x healer_poll_interval", latest: "5m", kind: upgrade_cluster, target: all_nodes, paused: false}

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [upgrade_pauses, upgrade_history_true, upgrade_completes, only_differences_exchanged]

deadline: "30m"
