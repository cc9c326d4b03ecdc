# The healers die when one of them has created the machine that replaces a lost worker, and the next leader dies as soon as it leads: the
# one after that finishes what the first began, and starts nothing new.
#
# yaml-language-server: $schema=../schema.json
name: healers-die-in-turn
behaviours: [N1, O1]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 4

controllers:
  node_healer: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 6
      service: web

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "2s"
    kind: power_off
    target: worker_0
  - when: node_healer:machine_created
    at: "0.2x machine_provision_delay"   # by then the old node is gone, and the new one has not joined yet
    kind: kill_process
    target: all_control_planes
    process: node_healer
  - when: leader_changed:node_healer
    kind: kill_process
    target: node_healer_leader
    process: node_healer

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "8x node_monitor_grace_period + 3x healer_unhealthy_after + 2m"
