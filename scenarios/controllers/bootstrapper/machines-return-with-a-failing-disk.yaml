# All machines come back from a power cut with other addresses, and the disk of the control plane fails while its files are brought up to date. Its
# keeper tries again soon, and not at the next renewal.
#
# yaml-language-server: $schema=../schema.json
name: machines-return-with-a-failing-disk
behaviours: [C14, E15]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 1
  hosting: self_hosted

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - name: cut
    at: "2s"
    kind: power_off
    target: all_nodes
    duration: "30s"
    addresses: changed

mishaps:
  - process: skidpad_bootstrap
    call: "WRITE /var/lib/kubelet/pki/kubelet.key"
    how: failing
  - process: skidpad_bootstrap
    call: "READ /etc/kubernetes/manifests/"
    how: failing
    duration: "20s"

blast_radius:
  nodes: 2
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [etcd_members_listed, nothing_left_behind]

deadline: "400s"
