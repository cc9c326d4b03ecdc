# The manifest of the first etcd member cannot be removed at first. The bootstrapper tries again, and does not begin anew beside a control plane that serves.
#
# yaml-language-server: $schema=../schema.json
name: etcd-moves-on-a-failing-disk
behaviours: [B6, B8]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 0
  hosting: self_hosted
  etcd_in_pods: true

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: kill_process
    process: kubelet
    target: control_plane_0

mishaps:
  - process: skidpad_bootstrap
    call: "REMOVE /etc/kubernetes/manifests/bootstrap-etcd.yaml"
    how: failing
    duration: "10s"

blast_radius:
  nodes: 1
  roles: [control_plane, etcd, worker]

expect:
  guarantees: [etcd_handed_over, nothing_left_behind]

deadline: "10m"
