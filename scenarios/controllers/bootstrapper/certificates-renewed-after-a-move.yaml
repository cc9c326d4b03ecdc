# All machines come back from a power cut with new addresses, and later their certificates are renewed. The new ones are still good for the first
# addresses, by which a restarted API server knows etcd.
#
# yaml-language-server: $schema=../schema.json
name: certificates-renewed-after-a-move
behaviours: [B10, C14, E15]
drivers: [sim]

topology:
  type: separated-planes
  etcd: 1
  control_plane: 1
  workers: 1
  certificate_lifetime: "25m"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: power_off
    target: all_nodes
    addresses: changed
    duration: "30s"
  - when: recovered
    at: "18m"
    kind: kill_process
    process: kube_apiserver
    target: all_control_planes

blast_radius:
  nodes: 3
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [objects_preserved, nothing_left_behind]

deadline: "30m"
