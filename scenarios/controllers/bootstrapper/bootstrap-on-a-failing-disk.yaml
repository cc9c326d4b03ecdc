# The bootstrapper's disk reports an error for a file that it has made all the same, and later refuses the note that all is done. The next try takes that
# file for its own, and no temporary control plane comes back, not after a power cut either.
#
# yaml-language-server: $schema=../schema.json
name: bootstrap-on-a-failing-disk
behaviours: [B6, B7]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 0
  hosting: self_hosted

steady_state:
  hold: "5s"
  within: "6m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "40s"
    kind: power_off
    target: all_control_planes
    duration: "10s"

mishaps:
  - process: skidpad_bootstrap
    call: "WRITE /etc/kubernetes/bootstrap-secrets/kubeconfig"
    how: answer_lost
  - process: skidpad_bootstrap
    call: "WRITE /*/.bootstrapped"
    how: failing

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

expect:
  guarantees: [no_double_control_plane, nothing_left_behind]

deadline: "10m"
