# The next minor version of Kubernetes brings a newer etcd. Once everything runs that version, the members of the cluster's own etcd follow
# one at a time, by way of a patch release that etcd's upgrade guide requires: no acknowledged write is lost.
#
# yaml-language-server: $schema=../schema.json
name: upgrade-with-etcd
behaviours: [U1, U15]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1
  etcd_release: "3.5.4"

releases:
  - version: next_minor
    etcd: ["3.5.33", "3.6.6"]

controllers:
  version_operator: {}

workload:
  traffic:
    - kind: api
      clients: 2
      keys: 4
      every: "500ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: upgrade_cluster
    target: all_nodes
    to: next
    proving_time: "0s"

blast_radius:
  nodes: 4
  roles: [control_plane, etcd, worker]

probes:
  - name: api
    kind: api_write
    interval: "1s"
    timeout: "1s"

expect:
  guarantees:
    - releases_in_order
    - release_status_truthful
    - upgrades_whole
    - upgrade_completes
    - only_differences_exchanged
    - no_acknowledged_write_lost
    - nothing_left_behind

deadline: "30m"
