# The first control-plane machine is wiped, and etcd hangs when the machine asks whether API servers still live. No answer is no reason to
# recover: no temporary control plane starts next to the running one.
#
# yaml-language-server: $schema=../schema.json
name: first-machine-wiped-while-etcd-hangs
behaviours: [R7]
drivers: [sim]

topology:
  type: separated-planes
  etcd: 1
  control_plane: 2
  workers: 1
  hosting: self_hosted

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "3x node_monitor_grace_period"
    kind: stop_process
    process: etcd
    target: all_etcd
    duration: "3500ms"   # the first question times out, and a second one would be answered
  - kind: reinstall_machine
    target: control_plane_0

blast_radius:
  nodes: 2
  roles: [control_plane, etcd]

expect:
  guarantees: [no_double_control_plane, nothing_left_behind]

deadline: "1200s"
