# etcd's machine comes back from a power cut with another address, and later with yet another, long after the others have booted. The API
# server's machine, which stays on, follows it both times.
#
# yaml-language-server: $schema=../schema.json
name: etcd-machine-moves-twice
behaviours: [C14, E15]
drivers: [sim]

topology:
  type: separated-planes
  etcd: 1
  control_plane: 1
  workers: 1

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2m"
    kind: power_off
    target: all_etcd
    duration: "10s"
    addresses: changed
  - when: recovered
    at: "10s"
    kind: power_off
    target: all_etcd
    duration: "10s"
    addresses: changed

blast_radius:
  nodes: 1
  roles: [etcd]

expect:
  guarantees: [etcd_members_listed, nothing_left_behind]

deadline: "10m"
